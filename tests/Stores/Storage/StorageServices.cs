using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using MassTransit;
using MassTransit.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>The services with which Storage handles received articles, and a bus in memory.</summary>
internal static class StorageServices
{
    /// <summary>Starts the bus. The services use the store and the clock of a test.</summary>
    public static async Task<ServiceProvider> StartAsync(IArticleStore store, TimeProvider time)
    {
        // Not a service: it never connects, so the editor would announce nothing.
        var connection = new BusConnectionMonitor(NullLogger<BusConnectionMonitor>.Instance);
        var services = new ServiceCollection()
            .AddSingleton(store)
            .AddSingleton(time)
            .AddSingleton<ArticleAnnouncer>()
            .AddSingleton<DuplicateResolver>()
            .AddSingleton<StoryLinker>()
            .AddSingleton(Options.Create(new StorageOptions()))
            .AddSingleton(Options.Create(new SiteOptions()))
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<StoreArticle>(provider, connection))
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<ExecuteOrder>(provider, connection))
            .AddSingleton<ArticleEditor>()
            .AddSingleton(provider => CreateIdleGuard(store, provider.GetRequiredService<ArticleEditor>(), time))
            .AddMassTransitTestHarness(TextWriter.Null)
            .BuildServiceProvider();
        await services.GetRequiredService<ITestHarness>().Start();
        return services;
    }

    /// <summary>A guard whose Ingestion has no writes waiting.</summary>
    public static ReleaseGuard CreateIdleGuard(IArticleStore store, ArticleEditor editor, TimeProvider time) =>
        new(
            (_, _) => Task.FromResult(WaitingWrites.None),
            store,
            editor,
            Options.Create(new StorageOptions()),
            time,
            NullLogger<ReleaseGuard>.Instance
        );

    /// <summary>Gives a batch to Storage's consumer, and returns the published receipt of each article.</summary>
    public static async Task<IReadOnlyList<ArticleStored>> ReceiveAsync(
        IServiceProvider services,
        IReadOnlyList<ArticleReceived> batch
    )
    {
        var log = new ReceiptLog();
        using var connection = services.GetRequiredService<IBus>().ConnectPublishObserver(log);
        await services.GetRequiredService<StoreArticle>().StoreAndAnnounceAsync(batch, CancellationToken.None);
        return [.. batch.Select(received => log.Receipts.Last(receipt => receipt.ReceiptId == received.ReceiptId))];
    }
}
