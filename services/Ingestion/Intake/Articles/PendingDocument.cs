using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Site;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Intake.Articles;

/// <summary>
/// Articles of a document, ready to be accepted. A refused article does not stop the others, because an export of a
/// thousand posts may have an empty one.
/// </summary>
/// <param name="Articles">The articles; at least one.</param>
/// <param name="Dropped">Reasons for the items that were left out, one sentence each.</param>
internal sealed record PendingDocument(IReadOnlyList<PendingArticle> Articles, IReadOnlyList<string> Dropped)
{
    private const int MaxTitle = 80;

    /// <summary>Ids of AP's stories that came without their JSON, and so without the id that a kill names.</summary>
    public IReadOnlySet<string> WithoutItemId { get; init; } = new HashSet<string>();

    /// <summary>
    /// Keeps only the deciding version of an article that comes together with an order on it. Both would have the same
    /// time of receipt, so Storage could not tell which came last.
    /// </summary>
    public static List<PendingArticle> ApplyOrders(IEnumerable<PendingArticle> articles) =>
        [
            .. articles
                .GroupBy(pending => pending.Article.Id)
                .SelectMany(versions =>
                    versions.Any(pending => pending.Article.Status == ArticleStatus.Withdrawn)
                        ? [versions.MaxBy(pending => AgencyOrder.GetPrecedence(pending.Article))!]
                        : versions.AsEnumerable()
                ),
        ];

    /// <summary>
    /// Normalises the articles of a document. If all are refused, the problem is that of the first one.
    /// </summary>
    public static Result<PendingDocument> Create(
        AgencyDocument document,
        SiteOptions site,
        IngestionOptions options,
        DateTimeOffset now,
        SourcePolicy? policy = null
    )
    {
        var (articles, dropped) = (new List<PendingArticle>(), document.Dropped.ToList());
        var withoutId = new HashSet<string>();
        Problem? first = null;
        foreach (var draft in document.Items)
        {
            var article = PendingArticleFactory.Create(draft, site, options, now, policy);
            if (article.Ok)
            {
                articles.Add(article.Value);
                if (draft is { SourceName: "AP", Guid: null, Address: null })
                    withoutId.Add(article.Value.Article.Id);
                if (ArticleNormalizer.DescribeExcessMedia(draft) is { } excess)
                    dropped.Add(excess);
            }
            else
            {
                first ??= article.Problem;
                var title = draft.Headline
                    ?? draft.Address
                    ?? draft.Guid
                    ?? $"Item {articles.Count + dropped.Count + 1}";
                dropped.Add($"“{PlainText.Truncate(title, MaxTitle)}”: {article.Problem.Detail}");
            }
        }
        return articles.Count > 0
            ? new PendingDocument(articles, dropped) { WithoutItemId = withoutId }
            : first ?? new Problem(dropped[0]);
    }
}
