using System.IO.Pipelines;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Live;
using Broadsheet.Hosting;
using Broadsheet.Ingestion;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Webhooks;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Tests.Stores.Lives;

/// <summary>The gateway's hub for open pages, and the queue of a webhook that is down.</summary>
internal sealed class SimulatedListeners : IAsyncDisposable
{
    private const string Webhook = "webhook";

    private readonly ApplicationLifetime lifetime = new(NullLogger<ApplicationLifetime>.Instance);
    private readonly IngestionDatabase file;
    private readonly SubscriberStore subscribers;
    private readonly DeliveryQueue deliveries;

    public SimulatedListeners(string folder, TimeProvider time)
    {
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        subscribers = new SubscriberStore(
            new SqliteDocumentCollection<Subscriber>(file.Sqlite, SubscriberStore.SubscriberSchema),
            new SqliteDocumentCollection<Delivery>(file.Sqlite, SubscriberStore.DeliverySchema)
        );
        deliveries = new DeliveryQueue(subscribers, Options.Create(new SiteOptions()), time);
        Hub = new LiveHub(
            new ShutdownDrain(
                lifetime,
                Options.Create(new ShutdownOptions { Drain = TimeSpan.Zero }),
                time,
                NullLogger<ShutdownDrain>.Instance
            ),
            time,
            NullLogger<LiveHub>.Instance
        );
    }

    public LiveHub Hub { get; }

    /// <summary>Whether any replay had a headline, without which its absence would prove nothing.</summary>
    public bool HasReplayedHeadline { get; private set; }

    public async Task StartAsync()
    {
        await Hub.StartAsync(CancellationToken.None);
        await subscribers.Subscribers.SetAsync(
            new Subscriber
            {
                Id = Webhook,
                Address = "http://127.0.0.1/",
                Secret = WebhookSecret.Create(),
                Created = default,
                Tag = Subscriber.WebhookTag,
            },
            CancellationToken.None
        );
    }

    public async Task QueueWebhooksAsync(IEnumerable<ArticlePublished> events)
    {
        var webhook = (await subscribers.Subscribers.FindAsync(Webhook, CancellationToken.None))!;
        var versions = events.Select(version => (version.Article, version.FirstPublicVersion));
        await deliveries.AddAsync([.. deliveries.CreateMessages(webhook, versions)], CancellationToken.None);
    }

    /// <summary>The messages that were queued for an article, in the order of its versions.</summary>
    public async Task<IReadOnlyList<Delivery>> ReadWebhookAsync(string id) =>
        [
            .. (await subscribers.ListDeliveriesByPrefixAsync($"{Webhook}/msg_{id}_", CancellationToken.None))
                .OrderBy(message => message.Id.Length)
                .ThenBy(message => message.Id, StringComparer.Ordinal),
        ];

    /// <summary>All that a page gets which reconnects after a long time.</summary>
    public async Task<string> ReplayLiveAsync(string id)
    {
        var pipe = new Pipe();
        using var disconnect = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var serving = Hub.ServeSubscriberAsync(
            new LiveSubscriber(pipe.Writer, [ArticleTag.FromId(id)], 0, null),
            disconnect.Token
        );
        var replay = Encoding.UTF8.GetString((await pipe.Reader.ReadAsync(disconnect.Token)).Buffer);
        await disconnect.CancelAsync();
        await serving;
        if (replay.Contains("\"headline\":\"", StringComparison.Ordinal))
            HasReplayedHeadline = true;
        return replay;
    }

    public async ValueTask DisposeAsync()
    {
        lifetime.StopApplication();
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(10));
        await Hub.StopAsync(limit.Token);
        Hub.Dispose();
        file.Dispose();
    }
}
