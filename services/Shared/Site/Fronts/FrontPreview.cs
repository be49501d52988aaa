namespace Broadsheet.Site.Fronts;

/// <summary>A front as it would be with some slots.</summary>
/// <param name="Name">Name of the edition or the section.</param>
/// <param name="Places">Its first articles, with backfill.</param>
public sealed record FrontPreview(string Name, IReadOnlyList<FrontPlace> Places)
{
    /// <summary>The whole page as an HTML document.</summary>
    public string? Html { get; init; }

    /// <summary>Hashes of the page's style elements, for a Content-Security-Policy.</summary>
    public IReadOnlyList<string> Styles { get; init; } = [];

    /// <summary>Hashes of the page's script elements.</summary>
    public IReadOnlyList<string> Scripts { get; init; } = [];

    /// <summary>The state of each block, in their order.</summary>
    public IReadOnlyList<ShownBlock>? ShownBlocks { get; init; }

    /// <summary>The labels of the theme's layouts, by key; empty if the theme shows no blocks on this page.</summary>
    public IReadOnlyDictionary<string, string>? Layouts { get; init; }

    /// <summary>Whether the theme shows a slot's shape on this page. Otherwise the top keeps its usual form.</summary>
    public bool? HasShapes { get; init; }
}
