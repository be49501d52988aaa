using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Outside;
using Broadsheet.Search.Indexing;
using MassTransit;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>Registration of <see cref="OpenSearchEngine"/>.</summary>
internal static class OpenSearchRegistration
{
    // The broker deletes the queues of a shape when they are unused, as after a return to Lucene.
    private const string Shape = "opensearch";

    /// <summary>Adds the engine and its background work.</summary>
    public static void AddOpenSearch(this WebApplicationBuilder builder, OpenSearchAddress address)
    {
        builder
            .Services.AddSingleton(address)
            .AddSingleton(new Backend("search", "OpenSearch"))
            .AddSingleton<OpenSearchClient>()
            .AddSingleton<BulkWriter>()
            .AddSingleton<OpenSearchWriter>()
            .AddSingleton<OpenSearchIndexes>()
            .AddSingleton<IndexStateStore>()
            .AddSingleton<ISearchEngine, OpenSearchEngine>()
            .AddSingleton(services => new MissedEvents(services.GetRequiredService<TimeProvider>(), isRemote: true))
            .AddSingleton<OpenSearchMonitor>()
            .AddHostedService(services => services.GetRequiredService<OpenSearchMonitor>())
            .AddSingleton<IndexExportSync>(services => services.GetRequiredService<OpenSearchExportSync>())
            .AddSingleton(services => new RebuildSource(() =>
                services.GetRequiredService<OpenSearchMonitor>().Rebuild
            ));
        builder.AddStartCheck(services => services.GetRequiredService<OpenSearchClient>());
        builder.AddExportSync<OpenSearchExportSync>("index");
        builder.AddFollower<OpenSearchRebuild>();
        // Only a warning: another process would fare no better, and an all-in-one site still serves its pages.
        builder.AddOutsideService(
            new(
                "opensearch",
                services => services.GetRequiredService<OpenSearchExportSync>().Warning,
                "Check ConnectionStrings__OpenSearch, the nodes and their disks. The log of search has the details. "
                    + "Pages are served meanwhile, and the index catches up."
            )
            {
                IsProblemPublic = true,
            }
        );
    }

    /// <summary>Adds the consumers. All processes share the queues of articles and posts.</summary>
    public static void AddOpenSearchConsumers(this IBusRegistrationConfigurator bus)
    {
        bus.AddConsumerPerShape<IndexArticle>(Shape);
        bus.AddConsumerPerShape<IndexLivePost>(Shape);
        bus.AddConsumerPerProcess<ConfirmRemoval>();
    }
}
