using Broadsheet.Admin;
using Broadsheet.Admin.Access;
using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Api;
using Broadsheet.Ingestion.Exports;
using Broadsheet.Ingestion.Imports;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Ops;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Publication;
using Broadsheet.Social;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Inventory;
using Broadsheet.Webhooks;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion;

/// <summary>
/// Accepts articles from the API, saved pages and feeds, normalises them and sends them to Storage. Its program also
/// hosts four other modules, and gives them its database and its settings.
/// </summary>
public sealed class IngestionService() : SiteModule(ModuleManifest.Find(ServiceOptions.IngestionName))
{
    /// <summary>First line of <c>--help</c>.</summary>
    public const string About = "Broadsheet ingestion: accepts articles from the API, saved pages and feeds.";

    private const int MaxWaiting = 1_000;

    /// <summary>
    /// The modules of the program. A backup reads their parts in this order and restores them in reverse, so that
    /// settings and webhooks are back before articles and sources are.
    /// </summary>
    public static IReadOnlyList<SiteModule> Modules { get; } =
    [new IngestionService(), new AdminModule(), new WebhooksModule(), new SocialModule(), new PublicationModule()];

    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<IngestionOptions>("Ingestion");
        builder.Services.AddSingleton(services => new AccessOptions(GetOptions(services).ApiKey));
        builder.Services.AddSingleton(services => GetOptions(services).Fetch);
        builder.Services.AddSingleton(services => new PublicationOptions(
            GetOptions(services).ReadingBudget,
            GetOptions(services).MirrorCheckEvery
        ));
        builder.AddStoreFailures();
        builder.AddSharding(Manifest.Service, "receipts");
        AddStores(builder);
        builder.AddFetching();
        builder.Services.AddSourceSenders();
        builder.AddNewsroomClient();
        builder.AddIntake();
        builder.AddImports();
        builder.AddExports();
        builder.AddSources();
        // Read before the acceptances, so that an item that is released meanwhile is in one of the two.
        builder.Services.AddDocuments(Manifest.Service, ReviewItem.Schema);
        builder.Services.AddIngestionBackup();
        builder.Services.AddDocuments(Manifest.Service, ChangeLog.Schema);
        builder.Services.AddDocuments(Manifest.Service, SubscriptionStore.Schema);
        builder.Services.AddRequestRecords(Manifest.Service);

        static IngestionOptions GetOptions(IServiceProvider services) =>
            services.GetRequiredService<IOptions<IngestionOptions>>().Value;
    }

    public override void AddConsumers(IBusRegistrationConfigurator bus) => bus.AddConsumer<RecordReceipts>();

    public override void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApiDescription();
        routes.MapIntake();
        routes.GetOperatorApi().MapSources();
        routes.GetOperatorApi().MapImports();
        routes.GetOperatorApi().MapExports();
        routes.MapWebSub();
        routes.GetOpsPages().MapReviewPages();
        routes.GetOpsPages().MapSourcePages();
        routes.GetOpsPages().MapExportPages();
    }

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        ActivatorUtilities.CreateInstance<IngestionEraser>(services);

    public override async Task<Func<SiteStatus, SiteStatus>> ReadStatusAsync(
        IServiceProvider services,
        CancellationToken cancellation
    )
    {
        var waiting = await services
            .GetRequiredService<IAcceptanceStore>()
            .ListWaitingAsync(Guid.Empty, MaxWaiting, cancellation);
        var feeds = await services.GetRequiredService<SourceService>().ListAsync(cancellation);
        return status =>
            status with
            {
                Waiting = waiting.Count,
                OldestWaiting = waiting is [var oldest, ..] ? oldest.ReceivedAt : null,
                Sources = feeds.Count,
                FailingSources =
                [
                    .. feeds
                        .Where(source => source is { LastError: not null, PausedBy: null })
                        .Select(source => source.Name),
                ],
                PausedSources = [.. feeds.Where(source => source.PausedBy == "failures").Select(source => source.Name)],
                SourcesWithoutPolicy = [.. feeds.Where(source => source.Policy is null).Select(source => source.Name)],
                SourcesWithoutHub =
                [
                    .. feeds
                        .Where(source => source is { Hub: { Active: false, Error: not null }, PausedBy: null })
                        .Select(source => source.Name),
                ],
            };
    }

    // MongoDB if it is configured, otherwise one SQLite file.
    private void AddStores(WebApplicationBuilder builder)
    {
        var (services, name) = (builder.Services, Manifest.Service);
        services.AddStore<ISourceStore>(
            name,
            file => new SqliteSourceStore(file),
            mongo => new MongoSourceStore(mongo)
        );
        if (builder.Configuration.GetMongoConnection() is not null)
        {
            builder.AddDatabase(name);
            services.AddSingleton<IAcceptanceStore>(provider => new MongoAcceptanceStore(
                provider.GetRequiredKeyedService<MongoDB.Driver.IMongoDatabase>(name)
            ));
            return;
        }
        services.AddSingleton(provider => new IngestionDatabase(
            provider.GetRequiredService<FileInventory>().GetPath(name)
        ));
        builder.AddPrimaryStore(
            new(name) { Open = provider => provider.GetRequiredService<IngestionDatabase>().Sqlite }
        );
        services.AddKeyedSingleton(name, (provider, _) => provider.GetRequiredService<IngestionDatabase>().Sqlite);
        services.AddSingleton<IAcceptanceStore>(provider => new SqliteAcceptanceStore(
            provider.GetRequiredService<IngestionDatabase>().Sqlite
        ));
    }
}
