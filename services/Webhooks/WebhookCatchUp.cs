using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Webhooks;

/// <summary>
/// Queues the messages whose events were lost, as when the process stopped or the broker lost its disk. It reads the
/// recent changes in Storage's export at the start, when the bus is back, and every five minutes. A message's id
/// follows from its version, so one that was queued before is not sent again.
/// </summary>
internal sealed class WebhookCatchUp : Job
{
    /// <summary>Each run reads this much again. Larger than any clock difference among Storage's processes.</summary>
    public static readonly TimeSpan Overlap = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    // The events of the latest versions are still under way, and tell of the versions between them too.
    private static readonly TimeSpan EventLead = TimeSpan.FromSeconds(30);

    private readonly SubscriberStore store;
    private readonly QueueDeliveries queue;
    private readonly IHttpClientFactory clients;
    private readonly TimeProvider time;
    private DateTimeOffset? startedAt;

    public WebhookCatchUp(
        SubscriberStore store,
        IHttpClientFactory clients,
        BusConnectionMonitor bus,
        IOptions<SiteOptions> site,
        TimeProvider time
    )
        : base(new("webhook-catch-up", Interval) { IsRoutine = true })
    {
        (this.store, queue, this.clients, this.time) = (store, new(store, site, time), clients, time);
        bus.Restored += Wake;
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        startedAt ??= time.Now();
        var webhooks = await store.ListByTagAsync([Subscriber.WebhookTag], stopping);
        if (webhooks.Count == 0)
            return;
        var query = QueryString.Create("since", webhooks.Min(GetStart).ToString("O")).Add("asEvents", "true");
        using var export = await ExportReader.OpenAsync(clients, query, stopping);
        var end = new[] { startedAt.Value, export.AsOf - EventLead }.Max();
        await foreach (var (lines, _) in export.ReadBatchesAsync<ArticlePublished>(stopping))
            await queue.AddAsync(webhook => lines.SelectMany(line => CreateMessages(webhook, line, end)), stopping);
        foreach (var webhook in webhooks)
            await store.Subscribers.ChangeAsync(webhook.Id, known => known with { CaughtUp = export.AsOf }, stopping);
    }

    // A webhook gets nothing from before it was added.
    private DateTimeOffset GetStart(Subscriber webhook)
    {
        var start = new[] { webhook.Created, (webhook.CaughtUp ?? startedAt!.Value) - Overlap }.Max();
        return StoredTimes.IsAhead(start, time.Now()) ? time.Now() - Interval - Overlap : start;
    }

    private IEnumerable<Delivery> CreateMessages(Subscriber webhook, ArticlePublished line, DateTimeOffset end)
    {
        var (start, article) = (GetStart(webhook), line.Article);
        if (line.Posts is { } posts)
            return posts
                .Where(post => post.Updated >= webhook.Created && post.Updated <= end)
                .SelectMany(post => queue.CreateMessages(webhook, post));
        if (line.StoredAt < start || line.StoredAt > end)
            return [];
        List<(Article, int?)> versions = line.IsRefiled == true ? [] : [(article, line.FirstPublicVersion)];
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
