using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Publication.Fronts;

/// <summary>A block below the top stories of a front, as a client sends it. Unknown fields are rejected.</summary>
internal sealed record FrontBlockRequest
{
    /// <summary>
    /// The content of the block; required. Any case is accepted, and responses capitalise it. <c>Previous</c> and
    /// <c>Next</c> are for themes only.
    /// </summary>
    public BlockSource? Source { get; init; }

    /// <summary>
    /// The section's path within the edition, the topic, the author, the channel's id, or the kind: <c>opinion</c>,
    /// <c>analysis</c>, <c>live</c>, <c>video</c> or <c>audio</c>. Other sources take none.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>The heading as plain text of at most 300 characters; by default the name of its source.</summary>
    public string? Title { get; init; }

    /// <summary>The most stories to show, from 1 to 12. By default 4, or all chosen stories.</summary>
    public int? Count { get; init; }

    /// <summary>A key of the front's <c>layouts</c>, which come from the theme; by default the first.</summary>
    public string? Layout { get; init; }

    /// <summary>Up to 12 stories in their order, only for the source <c>Chosen</c>.</summary>
    public IReadOnlyList<string?>? ArticleIds { get; init; }

    /// <summary>
    /// With one chosen story: the number of the table or chart to show in its place, from 1. The block is left out
    /// while that story is not public, is restricted or retracted, or lacks the table.
    /// </summary>
    public int? Table { get; init; }

    /// <summary>
    /// The id of that table, as the front has it. A block that is sent again stays with its table, even if that has
    /// another number by now. A different id, or number, chooses anew by the number.
    /// </summary>
    public int? TableId { get; init; }
}
