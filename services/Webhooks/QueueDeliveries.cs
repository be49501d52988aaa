using Broadsheet.Contracts;
using Broadsheet.Site;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Webhooks;

/// <summary>Queues messages of changed articles and posts for webhooks.</summary>
internal sealed class QueueDeliveries(SubscriberStore store, IOptions<SiteOptions> site, TimeProvider time)
    : IConsumer<ArticlePublished>,
        IConsumer<ArticleWithdrawn>,
        IConsumer<LivePostChanged>,
        IConsumer<EventBatch<ArticlePublished>>,
        IConsumer<EventBatch<ArticleWithdrawn>>
{
    public Task Consume(ConsumeContext<ArticlePublished> context) =>
        QueueAsync(SelectNews([context.Message]), context.CancellationToken);

    public Task Consume(ConsumeContext<ArticleWithdrawn> context) =>
        QueueAsync([(context.Message.Article, null)], context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticlePublished>> context) =>
        QueueAsync(SelectNews(context.Message.Events), context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleWithdrawn>> context) =>
        QueueAsync(context.Message.Events.Select(message => (message.Article, (int?)null)), context.CancellationToken);

    public Task Consume(ConsumeContext<LivePostChanged> context) =>
        QueueAsync(context.Message.Post, context.CancellationToken);

    internal Task QueueAsync(
        IEnumerable<(Article Article, int? FirstPublicVersion)> versions,
        CancellationToken cancellation
    ) => AddAsync(webhook => CreateMessages(webhook, versions), cancellation);

    internal IEnumerable<Delivery> CreateMessages(
        Subscriber webhook,
        IEnumerable<(Article Article, int? FirstPublicVersion)> versions
    ) =>
        versions
            .Where(version => !version.Article.IsAsImported() && !version.Article.IsExpired())
            .Select(version =>
                WebhookMessage.Create(webhook, version.Article, site.Value, time.Now(), version.FirstPublicVersion)
            )
            // Markers of withdrawals cancel earlier messages. Posts also need the marker of a revival.
            .Where(message =>
                message.Body is not null || WebhookMessage.IsWithdrawal(message.Type) || TakesPosts(webhook)
            );

    internal Task QueueAsync(LivePost post, CancellationToken cancellation) =>
        AddAsync(webhook => CreateMessages(webhook, post), cancellation);

    internal IEnumerable<Delivery> CreateMessages(Subscriber webhook, LivePost post) =>
        TakesPosts(webhook) ? [WebhookMessage.Create(webhook, post, site.Value, time.Now())] : [];

    private static IEnumerable<(Article, int?)> SelectNews(IEnumerable<ArticlePublished> messages) =>
        messages
            .Where(message => message.IsRefiled != true)
            .Select(message => (message.Article, message.FirstPublicVersion));

    private static bool TakesPosts(Subscriber webhook) => webhook.Types?.Any(WebhookMessage.PostTypes.Contains) == true;

    internal async Task AddAsync(Func<Subscriber, IEnumerable<Delivery>> create, CancellationToken cancellation)
    {
        var messages = (await store.ListByTagAsync([Subscriber.WebhookTag], cancellation)).SelectMany(create).ToList();
        if (messages.Count == 0)
            return;
        await store.AddDeliveriesAsync(messages, cancellation);
        foreach (var withdrawal in messages.Where(message => WebhookMessage.IsWithdrawal(message.Type)))
            await new WebhookOrder(store, time).CancelEarlierAsync(withdrawal, cancellation);
    }
}
