using Broadsheet.Contracts;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Webhooks;

/// <summary>Queues messages of changed articles and posts for webhooks.</summary>
internal sealed class DeliveryQueue(SubscriberStore store, IOptions<SiteOptions> site, TimeProvider time)
{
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

    internal async Task QueueAsync(LivePost post, CancellationToken cancellation)
    {
        var webhooks = await store.ListByTagAsync([Subscriber.WebhookTag], cancellation);
        await AddAsync([.. webhooks.SelectMany(webhook => CreateMessages(webhook, post))], cancellation);
    }

    internal IEnumerable<Delivery> CreateMessages(Subscriber webhook, LivePost post) =>
        TakesPosts(webhook) ? [WebhookMessage.Create(webhook, post, site.Value, time.Now())] : [];

    private static bool TakesPosts(Subscriber webhook) => webhook.Types?.Any(WebhookMessage.PostTypes.Contains) == true;

    internal async Task AddAsync(IReadOnlyList<Delivery> messages, CancellationToken cancellation)
    {
        await store.AddDeliveriesAsync(messages, cancellation);
        foreach (var withdrawal in messages.Where(message => WebhookMessage.IsWithdrawal(message.Type)))
            await new WebhookOrder(store, time).CancelEarlierAsync(withdrawal, cancellation);
    }
}
