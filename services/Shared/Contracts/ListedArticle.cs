namespace Broadsheet.Contracts;

/// <summary>An article in the desk's list.</summary>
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

    /// <summary>The kind of text; null for a plain report.</summary>
    public ArticleKind? Kind { get; init; }

    /// <summary>Language as a BCP 47 tag.</summary>
    public string? Language { get; init; }

    /// <summary>Time of first publication.</summary>
    public DateTimeOffset? FirstPublished { get; init; }

    /// <summary>End of its embargo, which may have passed.</summary>
    public DateTimeOffset? Embargo { get; init; }

    /// <summary>Time of the next scheduled change that is not stopped.</summary>
    public DateTimeOffset? NextPlan { get; init; }

    /// <summary>Media id of the lead picture.</summary>
    public string? Picture { get; init; }

    /// <summary>Its pinned place at the top of the home page, from 1.</summary>
    public int? Pin { get; init; }

    /// <summary>Time at which the coverage of a live blog ended.</summary>
    public DateTimeOffset? LiveEnded { get; init; }

    /// <summary>Id of the article that it translates.</summary>
    public string? TranslationOf { get; init; }

    /// <summary>The readers who get more than the teaser; null if it is free.</summary>
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    /// <summary>Its original was <c>corrected</c>, <c>withdrawn</c>, <c>killed</c> or <c>restricted</c>.</summary>
    public string? OriginalChange { get; init; }

    /// <summary>Time at which it will be unpublished.</summary>
    public DateTimeOffset? UnpublishAt { get; init; }

    /// <summary>True if a note retracts it; otherwise null.</summary>
    public bool? IsRetracted { get; init; }

    /// <summary>The reasons why it is in review; null in the lists of stored articles.</summary>
    public IReadOnlyList<string>? Reasons { get; init; }

    /// <summary>Ids of the articles that a suspected kill may mean; null for other items.</summary>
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
        };
}
