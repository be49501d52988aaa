using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Followers;

namespace Broadsheet.Webhooks;

/// <summary>
/// Queues the messages of changed articles. A message's id follows from its version, so one that was queued before is
/// not sent again.
/// </summary>
internal sealed class WebhookFollower(SubscriberStore store, DeliveryQueue queue, FollowerContext context)
    : RecipientFollower<Subscriber>("webhook-catch-up", context)
{
    // While the bus works, the events of the latest versions are under way, and tell of the versions between them too.
    private static readonly TimeSpan EventLead = TimeSpan.FromSeconds(30);

    // The wrong clock may have made the records of earlier messages expire.
    protected override TimeSpan LookBackAfterJump => Interval + Overlap;

    public override Task<IReadOnlyList<Subscriber>> ListAsync(CancellationToken cancellation) =>
        store.ListByTagAsync([Subscriber.WebhookTag], cancellation);

    protected override DateTimeOffset GetPosition(Subscriber webhook) => webhook.CaughtUp ?? StartedAt;

    protected override Task SavePositionAsync(
        Subscriber webhook,
        DateTimeOffset position,
        CancellationToken stopping
    ) => store.Subscribers.ChangeAsync(webhook.Id, known => known with { CaughtUp = position }, stopping);

    protected override Task ApplyAsync(
        IReadOnlyList<Subscriber> webhooks,
        IReadOnlyList<ArticlePublished> changes,
        DateTimeOffset? exportedAt,
        CancellationToken cancellation
    )
    {
        var messages = webhooks.SelectMany(
            _ => changes,
            (webhook, change) =>
                exportedAt is { } now
                    ? ListMissedMessages(webhook, change, now)
                    : queue.CreateMessages(webhook, ListVersions(change))
        );
        return queue.AddAsync([.. messages.SelectMany(group => group)], cancellation);
    }

    private static List<(Article, int?)> ListVersions(ArticlePublished change) =>
        change.IsRefiled == true ? [] : [(change.Article, change.FirstPublicVersion)];

    private IEnumerable<Delivery> ListMissedMessages(Subscriber webhook, ArticlePublished line, DateTimeOffset now)
    {
        var start = GetStart(GetPosition(webhook), now);
        // A webhook gets nothing from before it was added.
        if (webhook.Created > start && !StoredTimes.IsAhead(webhook.Created, now))
            start = webhook.Created;
        var end = Context.Bus.IsConnected ? new[] { StartedAt, now - EventLead }.Max() : now;
        if (line.Posts is { } posts)
            return posts
                .Where(post => post.Updated >= webhook.Created && post.Updated <= end)
                .SelectMany(post => queue.CreateMessages(webhook, post));
        if (line.StoredAt < start || line.StoredAt > end)
            return [];
        var versions = ListVersions(line);
        var article = line.Article;
        // The export has only the last version, and a webhook may take only the message of the first.
        if (
            article is { Status: ArticleStatus.Published, ImportedVersion: null }
            && article.FirstPublished >= start
            && line.FirstPublicVersion is { } first
            && first < article.Version
        )
            versions.Insert(0, (article with { Version = first }, first));
        return queue.CreateMessages(webhook, versions);
    }
}
