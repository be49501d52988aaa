namespace Broadsheet.Contracts;

/// <summary>An article in the list of articles, without its text.</summary>
/// <param name="Id">Names the article in <c>/api/articles/{id}</c>.</param>
/// <param name="Version">Number of its current version, from 1; 0 for an item that only the review queue has.</param>
/// <param name="State">
/// <c>published</c>, <c>embargoed</c>, <c>withdrawn</c> or <c>killed</c>; in the review queue <c>review</c> or
/// <c>rejected</c>.
/// </param>
/// <param name="Stored">
/// Time at which the current version was stored, or at which an item in the queue got its state. The list is sorted by
/// it.
/// </param>
/// <param name="By">The key, person or source that made the current version.</param>
/// <param name="Headline">The headline of the current version, as plain text.</param>
/// <param name="Section">Names of its section and subsections, outermost first.</param>
/// <param name="Source">Name of the publication, agency or feed that it comes from.</param>
/// <param name="Path">
/// Path of its page on the site, percent-encoded; absent for an item that only the review queue has.
/// </param>
/// <param name="Proposals">Number of updates from sources that wait for an editor's approval.</param>
/// <param name="Plans">Number of scheduled changes.</param>
/// <param name="StoppedPlans">
/// Number of scheduled changes that a conflicting edit has stopped. They need a new time.
/// </param>
public sealed record ListedArticle(
    string Id,
    int Version,
    string State,
    DateTimeOffset Stored,
    string? By,
    string Headline,
    IReadOnlyList<string> Section,
    string Source,
    string? Path,
    int Proposals,
    int Plans,
    int StoppedPlans
)
{
    /// <summary>Names of the authors.</summary>
    public IReadOnlyList<string> Bylines { get; init; } = [];

    /// <summary>The kind of text; absent for a plain report.</summary>
    public ArticleKind? Kind { get; init; }

    /// <summary>Language as a BCP 47 tag.</summary>
    public string? Language { get; init; }

    /// <summary>Time of first publication.</summary>
    public DateTimeOffset? FirstPublished { get; init; }

    /// <summary>End of its embargo, which may have passed.</summary>
    public DateTimeOffset? Embargo { get; init; }

    /// <summary>Time of the next scheduled change that is not stopped.</summary>
    public DateTimeOffset? NextPlan { get; init; }

    /// <summary>Its scheduled changes, stopped ones too; absent if it has none.</summary>
    public IReadOnlyList<ListedPlan>? ScheduledChanges { get; init; }

    /// <summary>End of the embargo that its source has set; absent if there is none, or if it has passed.</summary>
    public DateTimeOffset? SourceEmbargo { get; init; }

    /// <summary>True if its source no longer names its embargo, and the proposal to release it waits.</summary>
    public bool? HasDroppedEmbargo { get; init; }

    /// <summary>True if readers have never got it; otherwise absent.</summary>
    public bool? IsUnreleased { get; init; }

    /// <summary>Media id of the lead picture.</summary>
    public string? Picture { get; init; }

    /// <summary>Its pinned place at the top of the home page, from 1.</summary>
    public int? Pin { get; init; }

    /// <summary>Time at which the coverage of a live blog ended.</summary>
    public DateTimeOffset? LiveEnded { get; init; }

    /// <summary>Id of the article that it translates; absent for an original.</summary>
    public string? TranslationOf { get; init; }

    /// <summary>The readers who get more than the teaser; absent if it is free.</summary>
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    /// <summary>
    /// For a translation that needs attention: its original was <c>corrected</c>, <c>withdrawn</c>, <c>killed</c> or
    /// <c>restricted</c>. Otherwise absent.
    /// </summary>
    public string? OriginalChange { get; init; }

    /// <summary>Time at which it will be unpublished.</summary>
    public DateTimeOffset? UnpublishAt { get; init; }

    /// <summary>True if a note retracts it; otherwise absent.</summary>
    public bool? IsRetracted { get; init; }

    /// <summary>True if it is marked as breaking news; otherwise absent.</summary>
    public bool? IsBreaking { get; init; }

    /// <summary>The reasons why it is in review; absent in the lists of stored articles.</summary>
    public IReadOnlyList<string>? Reasons { get; init; }

    /// <summary>Ids of the articles that a suspected kill may mean; absent for other items.</summary>
    public IReadOnlyList<string>? Candidates { get; init; }

    /// <summary>This entry with the optional fields that its article has.</summary>
    public ListedArticle AddDetails(Article article) =>
        this with
        {
            Bylines = [.. article.Bylines.Select(byline => byline.Name)],
            Kind = article.Kind,
            Language = article.Language,
            FirstPublished = article.FirstPublished,
            Embargo = article.Embargo,
            Picture = article.Pictures.FirstOrDefault(picture => picture.MediaId is not null)?.MediaId,
            Pin = article.Pin,
            LiveEnded = article.LiveEnded,
            TranslationOf = article.TranslationOf?.Id,
            RestrictedTo = article.RestrictedTo is [] ? null : article.RestrictedTo,
            UnpublishAt = article.UnpublishAt,
            IsRetracted = article.IsRetracted() ? true : null,
            IsBreaking = article.Urgency == 1 ? true : null,
        };
}
