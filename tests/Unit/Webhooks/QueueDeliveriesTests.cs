using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Ingestion;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.Unit.Rendering;
using Broadsheet.Webhooks;
using MassTransit;
using MassTransit.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Webhooks;

/// <summary>Events of articles on their way to webhooks.</summary>
public sealed class QueueDeliveriesTests : IAsyncLifetime, IReceiveObserver
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly TaskCompletionSource received = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly IngestionDatabase file;
    private readonly SubscriberStore store;
    private readonly ServiceProvider services;
    private readonly ITestHarness bus;

    public QueueDeliveriesTests()
    {
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        store = new SubscriberStore(
            new SqliteDocumentCollection<Subscriber>(file.Sqlite, SubscriberStore.SubscriberSchema),
            new SqliteDocumentCollection<Delivery>(file.Sqlite, SubscriberStore.DeliverySchema)
        );
        services = new ServiceCollection()
            .AddSingleton<SubscriberStore>(store)
            .AddSingleton(Options.Create(new SiteOptions { Address = "https://paper.example" }))
            .AddSingleton(TimeProvider.System)
            .AddSingleton(
                new FollowerContext(null!, new(NullLogger<BusConnectionMonitor>.Instance), TimeProvider.System)
            )
            .AddSingleton<DeliveryQueue>()
            .AddSingleton<WebhookFollower>()
            .AddMassTransitTestHarness(TextWriter.Null, bus => new WebhooksModule().AddConsumers(bus))
            .BuildServiceProvider(true);
        bus = services.GetRequiredService<ITestHarness>();
    }

    /// <inheritdoc />
    public async ValueTask InitializeAsync() => await bus.Start();

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        file.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact(Timeout = 60_000)]
    public async Task Articles_are_discarded_unread_until_there_is_a_webhook()
    {
        var log = new BusLog(bus.Bus);
        bus.Bus.ConnectReceiveObserver(this);
        await bus.Bus.Publish(ArticleSamples.Published(ArticleSamples.Plain(1)));
        await received.Task;
        await store.Subscribers.SetAsync(
            new Subscriber
            {
                Id = "webhook",
                Address = "https://reader.example/",
                Secret = WebhookSecret.Create(),
                Created = ArticleSamples.Noon,
                Tag = Subscriber.WebhookTag,
            },
            CancellationToken.None
        );
        await bus.Bus.Publish(ArticleSamples.Published(ArticleSamples.Plain(2)));
        await log.WaitForConsumedAsync<ArticlePublished>();

        var delivery = Assert.Single(await store.ListDeliveriesAsync("webhook", 10, CancellationToken.None));
        Assert.Contains(ArticleSamples.Plain(2).Id, delivery.Body, StringComparison.Ordinal);
        Assert.Equal(ArticleSamples.Plain(2).Id, Assert.Single(log.GetConsumed<ArticlePublished>()).Article.Id);
    }

    Task IReceiveObserver.PostReceive(ReceiveContext context)
    {
        received.TrySetResult();
        return Task.CompletedTask;
    }

    Task IReceiveObserver.PreReceive(ReceiveContext context) => Task.CompletedTask;

    Task IReceiveObserver.PostConsume<T>(ConsumeContext<T> context, TimeSpan duration, string consumerType) =>
        Task.CompletedTask;

    Task IReceiveObserver.ConsumeFault<T>(
        ConsumeContext<T> context,
        TimeSpan duration,
        string consumerType,
        Exception exception
    ) => Task.CompletedTask;

    Task IReceiveObserver.ReceiveFault(ReceiveContext context, Exception exception) => Task.CompletedTask;
}
