namespace Broadsheet.Contracts;

/// <summary>The response of <c>GET /api/search</c>.</summary>
/// <param name="Query">The parameter <c>q</c> as it was sent, before any spelling correction.</param>
/// <param name="Total">The number of matching articles.</param>
/// <param name="Page">The number of this page, from 1 to 500.</param>
/// <param name="Pages">The number of pages that can be requested.</param>
/// <param name="PageSize">The number of articles on a full page: the parameter <c>limit</c>, by default 20.</param>
/// <param name="Hits">The matching articles on this page, in the order that <c>sort</c> asks for.</param>
/// <param name="Sections">The number of matching articles per section, including subsections. Sorted by count, at most
/// 200.</param>
public sealed record SearchResponse(
    string Query,
    int Total,
    int Page,
    int Pages,
    int PageSize,
    IReadOnlyList<ArticleHit> Hits,
    IReadOnlyList<SectionCount> Sections
)
{
    /// <summary>
    /// The query with corrected spelling, if a word occurs in no article and the correction has results; otherwise
    /// absent.
    /// </summary>
    public string? Suggestion { get; init; }

    /// <summary>
    /// Whether the hits are those of <see cref="Suggestion"/>. The parameter <c>correct=no</c> prevents it.
    /// </summary>
    public bool IsCorrected { get; init; }

    /// <summary>
    /// The number of articles with all words, if others are among the hits because too few have all; otherwise absent.
    /// </summary>
    public int? WithAllWords { get; init; }
}
