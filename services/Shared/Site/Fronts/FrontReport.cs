using Broadsheet.Contracts;

namespace Broadsheet.Site.Fronts;

/// <summary>A front with its draft and launches, as the API returns it.</summary>
public sealed record FrontReport : IRedactable
{
    /// <summary>
    /// Its page's path with dots for slashes: <c>home</c>, <c>home.fa</c> or <c>section.news.local</c>.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>Path of its page.</summary>
    public required string Path { get; init; }

    /// <summary>Name of the edition or the section; absent if Rendering does not respond or has no such page.</summary>
    public string? Name { get; init; }

    /// <summary>1 for an untouched front, and one more for each change. It is also the ETag.</summary>
    public required int Version { get; init; }

    /// <summary>The person or key that made this version.</summary>
    public string? ChangedBy { get; init; }

    /// <summary>The slots of the draft, the lead first.</summary>
    public required IReadOnlyList<FrontSlot> Draft { get; init; }

    /// <summary>Whether the draft has the slots and blocks that readers get.</summary>
    public bool IsDraftLive { get; init; }

    /// <summary>Whether there is an earlier draft to return to.</summary>
    public bool CanUndoDraft { get; init; }

    /// <summary>The launch that readers get; absent if the page is wholly automatic.</summary>
    public FrontLaunch? Live { get; init; }

    /// <summary>Scheduled launches, the earliest first.</summary>
    public required IReadOnlyList<FrontLaunch> Planned { get; init; }

    /// <summary>Replaced and undone launches, the latest first.</summary>
    public required IReadOnlyList<FrontLaunch> History { get; init; }

    /// <summary>
    /// The first articles that the draft would show now, with backfill; absent whenever <see cref="Name"/> is.
    /// </summary>
    public IReadOnlyList<FrontPlace>? Places { get; init; }

    /// <summary>The blocks of the draft.</summary>
    public IReadOnlyList<FrontBlock> Blocks { get; init; } = [];

    /// <summary>The title and count that each block of the draft would have now, in their order.</summary>
    public IReadOnlyList<ShownBlock>? ShownBlocks { get; init; }

    /// <summary>The labels of the theme's layouts, by key; empty if the theme shows no blocks on this page.</summary>
    public IReadOnlyDictionary<string, string>? Layouts { get; init; }

    /// <summary>Whether the theme shows a slot's shape on this page. Otherwise the top keeps its usual form.</summary>
    public bool? HasShapes { get; init; }

    object IRedactable.Redact() =>
        new FrontReport
        {
            Id = Id,
            Path = Path,
            Name = Name,
            Version = Version,
            IsDraftLive = IsDraftLive,
            CanUndoDraft = CanUndoDraft,
            Draft = [],
            Planned = [],
            History = [],
        };
}
