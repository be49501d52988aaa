using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Media;

/// <summary>
/// The times at which the renditions of a picture were last made or read. Those not listed are unused.
/// </summary>
/// <param name="Id">Id of the medium.</param>
/// <param name="Oldest">The earliest of the times, by which the sweep finds the record.</param>
/// <param name="Times">A time for each name of a rendition.</param>
internal sealed record RenditionUse(string Id, DateTimeOffset Oldest, IReadOnlyList<RenditionUse.Entry> Times)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<RenditionUse, DateTimeOffset> ByOldest = new(use => use.Oldest);

    public static DocumentSchema<RenditionUse> Schema { get; } =
        new("renditionUses", [ByOldest]) { Holds = HeldData.None };

    /// <summary>The last picture that the pass over pictures without a record has done.</summary>
    public string? Position { get; init; }

    public static RenditionUse Create(string id, IReadOnlyList<Entry> times) =>
        new(id, times.Min(entry => entry.Time), times);

    /// <summary>The last use of a rendition.</summary>
    internal sealed record Entry(string Name, DateTimeOffset Time) : ExtensibleRecord;
}
