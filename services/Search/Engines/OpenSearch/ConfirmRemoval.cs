using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Search.Indexing;
using MassTransit;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Handles each withdrawal in every process, beside the shared queue. A kill report expects a receipt from each. And a
/// kill then neither waits behind an import, nor depends on the one process that took it from the queue.
/// </summary>
internal sealed class ConfirmRemoval(ISearchEngine engine, MissedEvents missed, IBus bus, TimeProvider time)
    : IConsumer<ArticleWithdrawn>,
        IConsumer<EventBatch<ArticleWithdrawn>>
{
    /// <inheritdoc />
    public Task Consume(ConsumeContext<ArticleWithdrawn> context) =>
        RemoveAsync([context.Message], context.CancellationToken);

    /// <inheritdoc />
    public Task Consume(ConsumeContext<EventBatch<ArticleWithdrawn>> context) =>
        RemoveAsync(context.Message.Events, context.CancellationToken);

    private async Task RemoveAsync(IEnumerable<ArticleWithdrawn> events, CancellationToken cancellation)
    {
        List<Article> articles =
        [
            .. events.Select(withdrawn => withdrawn.Article with { Status = ArticleStatus.Withdrawn }),
        ];
        var isRemoved = await missed.TryIndexAsync(
            async limit =>
            {
                foreach (var result in await engine.WriteAsync(articles, rewrite: false, limit))
                    if (result.Error is { } error)
                        throw error;
                await engine.WaitUntilVisibleAsync(limit);
            },
            isRemoval: true,
            cancellation
        );
        if (isRemoved)
            await RemovalReceipts.PublishAsync(
                bus,
                SearchService.ServiceName,
                WithdrawnVersion.Find(articles),
                time.Now(),
                cancellation
            );
    }
}
