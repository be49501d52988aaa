namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The outcome of publishing a draft. The article's receipts tell when readers see it.</summary>
/// <param name="ArticleId">Names the article in <c>/api/articles/{id}</c>; absent only for a static page.</param>
/// <param name="Headline">Its headline, which others may have changed.</param>
/// <param name="Outcome">
/// <c>published</c>, <c>scheduled</c>, <c>unchanged</c>, <c>accepted</c> and not stored yet, <c>pending</c> until
/// a service responds again, or the state of an article that readers do not get: <c>review</c>, <c>withdrawn</c>,
/// <c>killed</c>.
/// </param>
/// <param name="Time">The time at which a scheduled article or change comes out.</param>
/// <param name="Notice">Effects that the sender may not expect.</param>
public sealed record PublishReport(
    string? ArticleId,
    string Headline,
    string Outcome,
    DateTimeOffset? Time,
    string? Notice
)
{
    /// <summary>Names the static page in <c>/api/site/pages/{id}</c>; absent for an article.</summary>
    public string? PageId { get; init; }

    /// <summary>Path of the static page on the site; absent for an article.</summary>
    public string? Url { get; init; }
}
