using Broadsheet.Contracts;
using Broadsheet.Site;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Subscribers;

/// <summary>Queues messages of changed articles for webhooks.</summary>
public sealed class QueueDeliveries(ISubscriberStore store, IOptions<SiteOptions> site, TimeProvider time)
    : IConsumer<ArticlePublished>,
        IConsumer<ArticleWithdrawn>,
        IConsumer<EventBatch<ArticlePublished>>,
        IConsumer<EventBatch<ArticleWithdrawn>>
{
    public Task Consume(ConsumeContext<ArticlePublished> context) =>
        QueueAsync([context.Message.Article], context.CancellationToken);

    public Task Consume(ConsumeContext<ArticleWithdrawn> context) =>
        QueueAsync([context.Message.Article], context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticlePublished>> context) =>
        QueueAsync(context.Message.Events.Select(message => message.Article), context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleWithdrawn>> context) =>
        QueueAsync(context.Message.Events.Select(message => message.Article), context.CancellationToken);

    private async Task QueueAsync(IEnumerable<Article> articles, CancellationToken cancellation)
    {
        var webhooks = await store.ListByTagAsync([Subscriber.WebhookTag], cancellation);
        if (webhooks.Count == 0)
            return;
        var now = time.Now();
        await store.AddDeliveriesAsync(
            [
                .. from article in articles
                let type = WebhookMessage.GetType(article)
                from webhook in webhooks
                where webhook.Types?.Contains(type) != false
                select WebhookMessage.Create(webhook, article, site.Value, now),
            ],
            cancellation
        );
    }
}
