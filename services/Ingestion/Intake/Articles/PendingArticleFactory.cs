using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Site;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>Turns what clients send into normalised articles that can be accepted.</summary>
internal static class PendingArticleFactory
{
    /// <summary>The normalised article of a request, with its sender and reason.</summary>
    public static Result<PendingArticle> Create(
        ArticleRequest sent,
        string by,
        SiteOptions site,
        IngestionOptions options,
        DateTimeOffset now
    ) => Create(sent, sent.ToDraft(), by, site, options, now);

    /// <summary>The normalised article of a request whose draft was changed after reading.</summary>
    public static Result<PendingArticle> Create(
        ArticleRequest sent,
        ArticleDraft draft,
        string by,
        SiteOptions site,
        IngestionOptions options,
        DateTimeOffset now
    ) =>
        ArticleNotes.CheckReason(sent.Note)
        ?? Create(draft, site, options, now)
            .Then<PendingArticle>(pending =>
                pending with
                {
                    Article = pending.Article with
                    {
                        Notes = ArticleNotes.Clean(sent.Notes, [], pending.Article.Language, now),
                    },
                    Origin = new CopyOrigin
                    {
                        By = by,
                        Note = sent.Note,
                        // An article without a source is the site's own, and GET names the site as its source.
                        IsDesk = string.IsNullOrWhiteSpace(sent.Source?.Name) || sent.Source.Name == site.Name,
                        IsUndated = sent.Updated is null,
                    },
                }
            );

    /// <summary>
    /// Defaults of articles from clients. Links in the site's own texts may be relative; those of other sources would
    /// lead to pages that the site does not have.
    /// </summary>
    public static SourceDefaults GetDefaults(SiteOptions site, string? source) =>
        new()
        {
            Key = "api",
            Name = site.Name,
            Address =
                string.IsNullOrWhiteSpace(source) || source == site.Name ? WebAddress.Resolve(site.Address) : null,
        };

    /// <summary>The normalised article of a draft, within the time limit for one document.</summary>
    public static Result<PendingArticle> Create(
        ArticleDraft draft,
        SiteOptions site,
        IngestionOptions options,
        DateTimeOffset now
    ) =>
        ReadingBudget.Run(options.ReadingBudget, () =>
            ArticleNormalizer
                .ToArticle(draft, GetDefaults(site, draft.SourceName), now)
                .Then<PendingArticle>(article => new PendingArticle(
                    article,
                    Fingerprint.Compute(article, ArticleNormalizer.HasAssumedTimes(draft, now))
                ))
        );
}
