using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Site;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>Turns what clients send into normalised articles that can be accepted.</summary>
internal static class PendingArticleFactory
{
    private const int MaxSentences = 100;

    /// <summary>The normalised article of a request, with its sender and reason.</summary>
    public static Result<PendingArticle> Create(
        ArticleRequest sent,
        string by,
        SourcePolicy policy,
        SiteOptions site,
        IngestionOptions options,
        DateTimeOffset now
    ) => Create(sent, sent.ToDraft(), by, site, options, now, policy);

    /// <summary>The normalised article of a request whose draft was changed after reading.</summary>
    public static Result<PendingArticle> Create(
        ArticleRequest sent,
        ArticleDraft draft,
        string by,
        SiteOptions site,
        IngestionOptions options,
        DateTimeOffset now,
        SourcePolicy? policy = null
    ) =>
        ArticleNotes.CheckReason(sent.Note)
        ?? Create(draft, site, options, now, policy)
            .Then<PendingArticle>(pending =>
                pending with
                {
                    Article = pending.Article with
                    {
                        Notes = ArticleNotes.Clean(sent.Notes, [], pending.Article.Language, now),
                    },
                    IsRestrictionImplied = draft.IsRestrictionImplied == true,
                    Origin = (DescribeStatements(draft) ?? new()) with
                    {
                        By = by,
                        Note = sent.Note,
                        // An article without a source is the site's own, and GET names the site as its source.
                        IsDesk = string.IsNullOrWhiteSpace(sent.Source?.Name) || site.IsOwnName(sent.Source.Name),
                        IsUndated = sent.Updated is null,
                    },
                }
            );

    /// <summary>The normalised article of a draft, within the time limit for one document.</summary>
    public static Result<PendingArticle> Create(
        ArticleDraft draft,
        SiteOptions site,
        IngestionOptions options,
        DateTimeOffset now,
        SourcePolicy? policy = null
    ) =>
        ReadingBudget.Run(options.ReadingBudget, () =>
            Create(
                PublicationPolicy.Decide(draft, policy ?? new(), site.TimeZone, now),
                ClientDefaults.Create(site, draft.SourceName),
                now
            )
        );

    /// <summary>The normalised article of an item on which the policy has decided.</summary>
    /// <param name="decision">The decision.</param>
    /// <param name="defaults">Values for fields that the item lacks.</param>
    /// <param name="now">Present time.</param>
    /// <param name="priority">Priority of its source.</param>
    public static Result<PendingArticle> Create(
        PolicyDecision decision,
        SourceDefaults defaults,
        DateTimeOffset now,
        int priority = 0
    )
    {
        var (draft, changes) = (decision.Draft, decision.Draft.Changes.ToList());
        var isUndated = ArticleNormalizer.HasAssumedTimes(draft, now);
        return ArticleNormalizer
            .ToArticle(draft, defaults, now, changes)
            .Then<PendingArticle>(article => new PendingArticle(
                article,
                // Lifting an embargo is a change, even with the same text.
                Fingerprint.Compute(article, isUndated, priority) + (draft.LiftsEmbargo ? " no embargo" : ""),
                Origin: AgencyOrder.FindOrigin(draft) ?? DescribeStatements(draft)
            )
            {
                Doubts = [.. draft.Doubts.Distinct().Take(MaxSentences)],
                SuggestedTime = draft.SuggestedTime > now ? draft.SuggestedTime : null,
                Changes =
                [
                    .. changes.Distinct().Take(MaxSentences),
                    .. changes.Count > MaxSentences ? ["More changes are not listed."] : Array.Empty<string>(),
                ],
                EditorNotes = draft.EditorNotes,
                KillSearches = decision.KillSearches,
                IsUndated = isUndated,
            });
    }

    private static CopyOrigin? DescribeStatements(ArticleDraft draft) =>
        draft is { IsRestrictionImplied: not true, LiftsEmbargo: false }
            ? null
            : new()
            {
                IsRestrictionImplied = draft.IsRestrictionImplied,
                LiftsEmbargo = draft.LiftsEmbargo ? true : null,
            };
}
