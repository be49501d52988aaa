namespace Broadsheet.Formats.Archives;

/// <summary>One thing in an export, whichever system wrote it. Texts are plain unless they say otherwise.</summary>
public abstract record ArchiveEntry
{
    /// <summary>Identifies it among the entries of its type, in every export of the same site.</summary>
    public required string Id { get; init; }

    /// <summary>
    /// URLs at which the old site showed it, the main one first. Each is a percent-encoded path from the root of the
    /// host, with its query: <c>/2026/06/bridge-closed/</c>, <c>/?p=13</c>.
    /// </summary>
    public IReadOnlyList<string> OldUrls { get; init; } = [];

    public IReadOnlyList<ArchiveNote> Notes { get; init; } = [];
}
