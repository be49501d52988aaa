using System.Runtime.ExceptionServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Search.Engines;
using MassTransit;

namespace Broadsheet.Search.Indexing;

/// <summary>
/// Indexes each new version. Publishes <see cref="ArticleIndexed"/> once searches find it, also if the
/// index already had that version or a newer one. A batch shares one refresh.
/// </summary>
internal sealed class IndexArticle(ISearchEngine engine, MissedEvents missed, IBus bus, TimeProvider time)
    : IConsumer<ArticlePublished>,
        IConsumer<ArticleWithdrawn>,
        IConsumer<EventBatch<ArticlePublished>>,
        IConsumer<EventBatch<ArticleWithdrawn>>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<ArticlePublished> context) =>
        IndexArticlesAsync(context, [(context.Message.Article, context.Message.StoredAt)]);

    /// <inheritdoc />
    public Task Consume(ConsumeContext<ArticleWithdrawn> context) =>
        IndexArticlesAsync(context, [GetWithdrawnArticle(context.Message)]);

    /// <inheritdoc />
    public Task Consume(ConsumeContext<EventBatch<ArticlePublished>> context) =>
        IndexArticlesAsync(
            context,
            [.. context.Message.Events.Select(published => (published.Article, published.StoredAt))]
        );

    /// <inheritdoc />
    public Task Consume(ConsumeContext<EventBatch<ArticleWithdrawn>> context) =>
        IndexArticlesAsync(context, [.. context.Message.Events.Select(GetWithdrawnArticle)]);

    private async Task IndexArticlesAsync(
        ConsumeContext context,
        IReadOnlyList<(Article Article, DateTimeOffset StoredAt)> articles
    )
    {
        IReadOnlyList<Article> versions = [.. articles.Select(stored => stored.Article)];
        IReadOnlyList<WriteResult> results = [];
        var isIndexed = await missed.TryIndexAsync(
            async cancellation =>
            {
                results = await engine.WriteAsync(versions, rewrite: false, cancellation);
                await engine.WaitUntilVisibleAsync(cancellation);
            },
            isRemoval: versions.Any(article => article.Status == ArticleStatus.Withdrawn),
            context.CancellationToken
        );
        if (!isIndexed)
            return;
        var indexed = versions.Zip(results).Where(write => write.Second.Error is null).ToList();
        var now = time.Now();
        foreach (var (_, storedAt) in articles)
        {
            SiteMetrics.RecordNewest("index", storedAt);
            SiteMetrics.RecordStep("indexed", storedAt, now);
        }
        await bus.PublishEventsAsync(
            [
                .. indexed.Select(write => new ArticleIndexed
                {
                    ArticleId = write.First.Id,
                    Version = write.Second.Version,
                    IndexedAt = now,
                }),
            ],
            null,
            context.CancellationToken
        );
        await RemovalReceipts.PublishAsync(
            bus,
            SearchService.ServiceName,
            WithdrawnVersion.Find(indexed.Select(write => write.First)),
            now,
            context.CancellationToken
        );
        // The other articles are indexed anyway. The exception makes the bus retry the whole batch.
        if (results.FirstOrDefault(result => result.Error is not null).Error is { } failure)
            ExceptionDispatchInfo.Throw(failure);
    }

    private static (Article Article, DateTimeOffset StoredAt) GetWithdrawnArticle(ArticleWithdrawn withdrawn) =>
        (withdrawn.Article with { Status = ArticleStatus.Withdrawn }, withdrawn.StoredAt);
}
