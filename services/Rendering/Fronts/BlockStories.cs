using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Fronts;

/// <summary>The stories that were found for a block or a theme's list.</summary>
/// <param name="Block">The block, with today's name of its source.</param>
/// <param name="List">The read model's list of that source; null if it has none.</param>
/// <param name="Candidates">All stories that were read, also those that the page shows elsewhere.</param>
/// <param name="Articles">The stories to show.</param>
internal sealed record BlockStories(
    FrontBlock Block,
    string? List,
    IReadOnlyList<Article> Candidates,
    IReadOnlyList<Article> Articles
)
{
    /// <summary>The table that the block shows in place of stories.</summary>
    public ShownTable? Table { get; init; }
}
