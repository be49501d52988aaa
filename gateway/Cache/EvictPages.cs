using Broadsheet.Contracts;
using Broadsheet.Gateway.Cdn;
using Broadsheet.Gateway.Live;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// Evicts changed pages from this process's cache, queues the most important ones for rendering, and notifies the CDN
/// and open pages. Confirms withdrawn articles with a receipt. Every process gets its own copy of the event.
/// </summary>
internal sealed class EvictPages(
    PageCache cache,
    WarmPages warm,
    CdnPurger cdn,
    LiveHub live,
    IBus bus,
    TimeProvider time
) : IConsumer<PagesChanged>
{
    public Task Consume(ConsumeContext<PagesChanged> context)
    {
        var changed = context.Message;
        cache.Evict(
            changed.Tags,
            changed.Gone,
            [
                .. changed.Changes.Select(change => new ArticleTagVersion(
                    ArticleTag.FromId(change.ArticleId),
                    change.Version
                )),
            ]
        );
        warm.QueueChanged(changed);
        cdn.Wake();
        live.QueueChanges(changed);
        return RemovalReceipts.PublishAsync(
            bus,
            GatewayService.ServiceName,
            changed.Withdrawn,
            time.Now(),
            context.CancellationToken
        );
    }
}
