using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Tells senders when an accepted item does not do what they expect. It asks Storage after the acceptance, so that it
/// never delays a kill.
/// </summary>
internal sealed class DeliveryNotices(
    StorageClient storage,
    KilledArticleFinder candidates,
    DocumentCollection<ReviewItem> queue,
    TimeProvider time
)
{
    private const int BatchSize = 20;

    private const string NoItemId =
        "It has no item id, so AP's kills and corrections cannot find it. Send AP's NITF together with its JSON.";

    /// <summary>Notices by article id: orders that took nothing off the site, and expired items.</summary>
    public async Task<Dictionary<string, string>> CheckOrdersAsync(
        IReadOnlyList<Article> accepted,
        CancellationToken cancellation
    )
    {
        var notices = new Dictionary<string, string>();
        foreach (var article in accepted.Where(article => article.Expires <= time.Now()))
            notices[article.Id] = Describe(article, $"It expired at {article.Expires:u}, so readers do not get it.");
        var isReachable = true;
        foreach (var order in accepted.Where(article => article.Status == ArticleStatus.Withdrawn))
        {
            // One time-out is enough for a document with many orders.
            var state = isReachable
                ? await storage.FindSettledStateAsync(order.Id, cancellation).OrNullIfUnavailableAsync()
                : null;
            isReachable = state is not null;
            if (
                state is { WasPublic: false }
                && await queue.FindAsync(order.Id, cancellation) is { IsSuperseded: true }
            )
                notices[order.Id] = Describe(order, "The order took its item out of the review queue.");
            else if (DescribeOutcome(order, state) is { } outcome)
                notices[order.Id] = Describe(order, outcome + await ListCandidatesAsync(order, state, cancellation));
        }
        return notices;
    }

    /// <summary>
    /// Notices by article id: those on orders, reviews, and texts of killed articles or without an id.
    /// </summary>
    internal async Task<Dictionary<string, string>> CheckAsync(
        IReadOnlyList<PendingDocument> accepted,
        IReadOnlyDictionary<string, ReviewItem> reviews,
        CancellationToken cancellation
    )
    {
        var articles = PendingDocument
            .ApplyOrders(accepted.SelectMany(document => document.Articles))
            .ConvertAll(pending => pending.Article);
        var notices = await CheckOrdersAsync(articles, cancellation);
        var copies = articles
            .Where(article => article.Status == ArticleStatus.Published)
            .Select(article => new ArticleReceived
            {
                ReceiptId = Guid.Empty,
                ReceivedAt = time.Now(),
                Article = article,
            });
        foreach (var batch in copies.Chunk(BatchSize))
        {
            if (await storage.PreviewAsync(batch, cancellation).OrNullIfUnavailableAsync() is not { } reports)
                break;
            foreach (var (copy, report) in batch.Zip(reports))
                if (report.Refusal is { } killed)
                    notices[copy.Article.Id] = Describe(copy.Article, killed.Detail);
        }
        var withoutId = accepted.SelectMany(document => document.WithoutItemId).ToHashSet();
        foreach (var article in articles.Where(article => withoutId.Contains(article.Id)))
            notices.TryAdd(article.Id, Describe(article, NoItemId));
        foreach (var item in reviews.Values)
            notices[item.Id] = Describe(item.Pending!.Article, ReviewReport.Describe(item));
        return notices;
    }

    private static string? DescribeOutcome(Article order, ArticleState? state) =>
        state switch
        {
            null => $"The order is accepted, but Storage has not confirmed it yet. Check /api/articles/{order.Id}.",
            { Article: { Status: ArticleStatus.Published, Kill: null } } =>
                $"The order did not withdraw article {state.Article.Id}, which has a newer version or another "
                    + "source's copy. Kill it by hand if it must go.",
            // Storage keeps such an order as an empty article, in case its story arrives late.
            { WasPublic: false, Article: { Body: "", Embargo: null, Expires: null } } =>
                "The order matches no article, so nothing was taken off the site. A story that came without its id or "
                    + "through another source is not affected: find it and kill it by hand.",
            _ => null,
        };

    private async Task<string> ListCandidatesAsync(
        Article order,
        ArticleState? state,
        CancellationToken cancellation
    ) =>
        state is { WasPublic: false } && order.Headline.Length > 0
            ? KillCandidate.Describe(
                await candidates.FindAsync([PlainText.Truncate(order.Headline, 50).TrimEnd('…')], cancellation)
            )
            : "";

    private static string Describe(Article article, string notice) =>
        $"“{PlainText.ToLine(article.Headline, 80) ?? article.Id}”: {notice}";
}
