using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Admin.Backup;
using Broadsheet.Ingestion.Admin.FailedMessages;
using Broadsheet.Ingestion.Admin.Keys;
using Broadsheet.Ingestion.Admin.Mirrors;
using Broadsheet.Ingestion.Admin.Ops;
using Broadsheet.Ingestion.Admin.Processes;
using Broadsheet.Ingestion.Admin.Removals;
using Broadsheet.Ingestion.Admin.Samples;
using Broadsheet.Ingestion.Admin.Status;
using Broadsheet.Ingestion.Api;
using Broadsheet.Ingestion.Fetching;
using Broadsheet.Ingestion.Imports;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Outbound;
using Broadsheet.Ingestion.Publication;
using Broadsheet.Ingestion.Publication.Fronts;
using Broadsheet.Ingestion.Publication.Library;
using Broadsheet.Ingestion.Publication.Pages;
using Broadsheet.Ingestion.Publication.Redirects;
using Broadsheet.Ingestion.Publication.Settings;
using Broadsheet.Ingestion.Publication.Terms;
using Broadsheet.Ingestion.Reads;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion;

/// <summary>
/// Accepts articles from the API, saved pages and feeds, normalises them and sends them to Storage. Delivers changes to
/// subscribers.
/// </summary>
public static class IngestionService
{
    /// <summary>First line of <c>--help</c>.</summary>
    public const string About = "Broadsheet ingestion: accepts articles from the API, saved pages and feeds.";

    /// <summary>Registers the service's components.</summary>
    public static void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<IngestionOptions>("Ingestion");
        builder.AddStoreFailures();
        builder.AddSharding("ingestion", "receipts");
        builder.Services.AddSingleton(services => new AccessOptions(
            services.GetRequiredService<IOptions<IngestionOptions>>().Value.ApiKey
        ));
        builder.Services.AddSingleton(services =>
            services.GetRequiredService<IOptions<IngestionOptions>>().Value.Fetch
        );
        AddStores(builder);
        builder.Services.AddSingleton<IFailedAcceptances>(services =>
            services.GetRequiredService<IFailedMessageStore>()
        );
        builder.Services.AddSingleton<FailedMessageMetrics>();
        builder.AddMeasurement("failed messages", (services, cancellation) =>
            services.GetRequiredService<FailedMessageMetrics>().RecordAsync(cancellation)
        );

        builder.AddFetching();
        builder.AddIntake();
        builder.AddLibrary(IngestionBackup.Service);
        builder.AddImports();
        builder.AddSources();
        builder.AddSubscribers();
        builder.AddTerms();
        builder.Services.AddSingleton<PurgeQueue>();
        builder.Services.AddSingleton<KillReportReader>().AddSingleton<KilledArticleEraser>();
        builder.Services.AddSingleton<PictureRemovals>();
        builder.AddFronts(IngestionBackup.Service);
        builder.Services.AddSingleton<ErasureCleanup>().AddSingleton<SamplePublication>().AddSingleton<SampleRemover>();
        builder.Services.AddSingleton<FailedMessageService>();
        builder.Services.AddHostedService(services => services.GetRequiredService<FailedMessageService>());
        // Read before the acceptances, so that an item that is released meanwhile is in one of the two.
        builder.Services.AddDocuments(IngestionBackup.Service, ReviewItem.Schema);
        builder.Services.AddIngestionBackup();
        builder.AddBackupClient();
        builder.AddBackupSchedule();
        builder.Services.AddDocuments(IngestionBackup.Service, ChangeLog.Schema);
        // Parts of a backup are restored in reverse order, and a delivery needs its subscriber.
        builder.Services.AddDocuments(IngestionBackup.Service, SubscriptionStore.Schema);
        builder.Services.AddDocuments(IngestionBackup.Service, SubscriberStore.DeliverySchema);
        builder.Services.AddDocuments(IngestionBackup.Service, SubscriberStore.SubscriberSchema);
        builder.Services.AddDocuments(IngestionBackup.Service, MirrorStore.Schema);
        builder.Services.AddSiteRecords(IngestionBackup.Service);
        builder.AddSiteSettings();
        builder.Services.AddSingleton<SubscriberStore>().AddSingleton<MirrorStore>();
        builder.Services.AddRedirects();
        builder.Services.AddStaticPages();
        ReadsApi.Add(builder);
        builder.Services.AddSingleton<SiteStatusReader>();
        builder.Services.AddSingleton(services =>
        {
            var registry = new ProcessRegistry(services.GetRequiredService<TimeProvider>());
            services.GetRequiredService<BusConnectionMonitor>().Lost += registry.Clear;
            return registry;
        });
        builder.Services.AddSingleton<ApiKeyVerifier>();
        builder.Services.AddSingleton<ApiKeyService>();
        builder.Services.AddHostedService<FirstKeyCreator>();
        builder.Services.AddHostedService<ApiKeyUsageWriter>();
        builder.Services.AddSingleton<OperatorSessionService>();
        builder.Services.AddScopePolicy<ApiKeyAuthentication>(ApiKeyAuthentication.Policy);
        builder.Services.AddScopePolicy<OperatorAuthentication>(OperatorAuthentication.Policy);
        builder.Services.AddSingleton<MirrorService>();
        builder.Services.AddSingleton<MirrorChecker>();
        builder.Services.AddHostedService(services => services.GetRequiredService<MirrorChecker>());
        builder.AddApiDescription();
    }

    // MongoDB if it is configured, otherwise one SQLite file.
    private static void AddStores(WebApplicationBuilder builder)
    {
        if (builder.Configuration.GetMongoConnection() is { } connection)
        {
            var database = new Lazy<MongoDB.Driver.IMongoDatabase>(() => MongoDatabase.Open(connection, "ingestion"));
            builder.Services.AddKeyedSingleton(IngestionBackup.Service, (_, _) => database.Value);
            builder.Services.AddSingleton<IAcceptanceStore>(_ => new MongoAcceptanceStore(database.Value));
            builder.Services.AddSingleton<ISourceStore>(_ => new MongoSourceStore(database.Value));
            builder.Services.AddSingleton<IApiKeyStore>(_ => new MongoApiKeyStore(database.Value));
            builder.Services.AddSingleton<IOperatorSessionStore>(_ => new MongoOperatorSessionStore(database.Value));
            builder.Services.AddSingleton<IRestoreLogStore>(_ => new MongoRestoreLogStore(database.Value));
            builder.Services.AddSingleton<IFailedMessageStore>(_ => new MongoFailedMessageStore(database.Value));
            builder.Services.AddSingleton<IPurgeStore>(_ => new MongoPurgeStore(database.Value));
            builder.Services.AddSingleton<IRemovalStore>(_ => new MongoRemovalStore(database.Value));
            return;
        }
        builder.Services.AddSingleton(services => new IngestionDatabase(
            services.GetRequiredService<DataFolder>().GetFilePath("ingestion.db")
        ));
        builder.AddStartCheck(services => services.GetRequiredService<IngestionDatabase>());
        builder.Services.AddKeyedSingleton(IngestionBackup.Service, (services, _) =>
            services.GetRequiredService<IngestionDatabase>().Sqlite
        );
        Add<IAcceptanceStore>(
            (sqlite, services) => new SqliteAcceptanceStore(sqlite, services.GetRequiredService<DiskSpaceMonitor>())
        );
        Add<ISourceStore>((sqlite, _) => new SqliteSourceStore(sqlite));
        Add<IApiKeyStore>((sqlite, _) => new SqliteApiKeyStore(sqlite));
        Add<IOperatorSessionStore>((sqlite, _) => new SqliteOperatorSessionStore(sqlite));
        Add<IRestoreLogStore>((sqlite, _) => new SqliteRestoreLogStore(sqlite));
        Add<IFailedMessageStore>((sqlite, _) => new SqliteFailedMessageStore(sqlite));
        Add<IPurgeStore>((sqlite, _) => new SqlitePurgeStore(sqlite));
        Add<IRemovalStore>((sqlite, _) => new SqliteRemovalStore(sqlite));

        void Add<T>(Func<SqliteDatabase, IServiceProvider, T> create)
            where T : class =>
            builder.Services.AddSingleton(services =>
                create(services.GetRequiredService<IngestionDatabase>().Sqlite, services)
            );
    }

    /// <summary>Adds the service's consumers to the bus of the process.</summary>
    public static void Consumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumer<RecordReceipts>();
        bus.AddConsumer<RecordFailedMessage>();
        bus.AddConsumer<RecordRemovals>();
        bus.AddConsumerPerProcess<RecordProcessState>();
        bus.AddConsumer<QueuePurges>();
        bus.AddConsumer<DropFrontPictures>();
        bus.AddConsumer<RecordReads>();
        bus.AddSubscriberConsumers();
    }

    /// <summary>Maps the service's endpoints.</summary>
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApiDescription();
        var api = routes.MapGroup("/api").RequireAuthorization(ApiKeyAuthentication.Policy);
        api.ProducesProblem(401).ProducesProblem(403);
        api.AcceptUnlabelledJson();
        api.MapGet("/me", RequestActor.Describe)
            .RequireScope(ScopePolicy.AnyScope)
            .WithSummary("Read the name and the rights of the key");
        api.MapIntake();
        api.MapStaticPages();
        api.MapTerms();
        ReadsApi.Map(api);
        api.MapKillReport();
        api.MapFronts();
        api.MapPictureKill();
        api.MapMedia();
        api.MapLibrary();
        api.MapRecordings();
        var operators = api.MapGroup("").RequireScope(KeyScope.Operate);
        operators.MapSources();
        operators.MapMirrors();
        operators.MapSiteSettings();
        operators.MapRedirects();
        operators.MapKeys();
        operators.MapWebhooks();
        operators.MapFailedMessages();
        operators.MapBackup();
        operators.MapStatus();
        operators.MapSamples();
        operators.MapErasure();
        operators.MapImports();
        routes.MapMirrorsForServices();
        routes.MapSiteRecords();
        routes
            .MapPost(PurgePoll.Path, (PurgePoll poll, PurgeQueue queue, CancellationToken cancellation) =>
                queue.PollAsync(poll, cancellation)
            )
            .ExcludeFromDescription();
        routes.MapWebSub();
        routes.MapHub();
        routes.MapOps();
    }
}
