using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Decides about the parts that a scrubber finds in one file, and keeps the account of them.</summary>
/// <param name="allowsLoss">False for a file that readers already have: then only locations and device data go.</param>
internal sealed class ScrubPlan(bool allowsLoss)
{
    private readonly SortedSet<OmissionKind> removed = [];
    private readonly SortedSet<OmissionKind> spared = [];

    /// <summary>The parts that are blanked.</summary>
    public List<Omission> Removed => [.. removed.Select(kind => new Omission(kind))];

    /// <summary>The parts that stay only because no loss is allowed.</summary>
    public List<Omission> Spared => [.. spared.Select(kind => new Omission(kind))];

    /// <summary>Whether the file has chapters, which always stay.</summary>
    public bool HasChapters { get; set; }

    /// <summary>The parts that are still in the file, and that a conversion would take from readers.</summary>
    public List<Omission> ListAtRisk(ContainerFacts file) =>
        [
            .. Spared.Union(
                file.SpareTracks.Where(one => one.Kind is OmissionKind.OtherSound or OmissionKind.OtherVideo)
            ),
        ];

    /// <summary>Records a part, and returns whether the scrubber must blank it.</summary>
    public bool Removes(OmissionKind kind)
    {
        if (!allowsLoss && kind != OmissionKind.Data)
        {
            spared.Add(kind);
            return false;
        }
        removed.Add(kind);
        return true;
    }
}
