using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>The facts that Storage can read of a recording without ffmpeg.</summary>
/// <param name="Facts">The facts for clients.</param>
internal sealed record ContainerFacts(Recording Facts)
{
    /// <summary>Whether browsers cannot open its container, so that only a conversion can publish it.</summary>
    public bool IsForeign { get; init; }

    /// <summary>Whether every player can start it at once and seek in it.</summary>
    public bool IsStreamable { get; init; }

    /// <summary>Whether it still has frames that were cut away, which copying its streams would keep.</summary>
    public bool IsTrimmed { get; init; }

    /// <summary>The tracks that cannot be blanked in place, and that a conversion leaves out.</summary>
    public IReadOnlyList<Omission> SpareTracks { get; init; } = [];
}
