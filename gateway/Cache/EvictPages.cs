using Broadsheet.Contracts;
using Broadsheet.Gateway.Cdn;
using Broadsheet.Gateway.Live;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// Evicts changed pages and withdrawn pictures from this process's caches, queues the most important pages for
/// rendering, and notifies the CDN and open pages. Confirms withdrawn articles and pictures with a receipt. Every
/// process gets its own copy of the event.
/// </summary>
[CatchUp(By = nameof(PageCache))]
internal sealed class EvictPages(
    PageCache cache,
    PictureCache pictures,
    WarmPages warm,
    CdnPurger cdn,
    LiveHub live,
    IBus bus,
    BusConnectionMonitor connection,
    TimeProvider time
) : IConsumer<PagesChanged>
{
    public Task Consume(ConsumeContext<PagesChanged> context)
    {
        var changed = context.Message;
        var gonePictures = pictures.Evict(changed).Select(tag => new WithdrawnVersion { ArticleId = tag, Version = 0 });
        cache.Evict(
            changed.Tags,
            [.. changed.Gone, .. changed.Restricted ?? []],
            [
                .. changed.Changes.Select(change => new ArticleTagVersion(
                    ArticleTag.FromId(change.ArticleId),
                    change.Version
                )),
            ]
        );
        warm.QueueChanged(changed);
        cdn.Hurry();
        live.QueueChanges(changed);
        var receipts = RemovalReceipts.PublishAsync(
            bus,
            GatewayService.ServiceName,
            changed.Withdrawn.Concat(
                gonePictures.ExceptBy(changed.Withdrawn.Select(named => named.ArticleId), gone => gone.ArticleId)
            ),
            time.Now(),
            context.CancellationToken
        );
        return connection.WaitUnlessStalledAsync(receipts);
    }
}
