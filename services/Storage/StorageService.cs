using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Hosting.Modules;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Backup;
using Broadsheet.Storage.Copies;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings;
using Broadsheet.Stores;
using Broadsheet.Stores.Backup;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Inventory;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage;

/// <summary>
/// Stores every version of every article, decides which versions are new and announces them. Also stores pictures and
/// serves their renditions.
/// </summary>
public sealed class StorageService() : SiteModule(ModuleManifest.Find("storage"))
{
    /// <summary>The first line of <c>--help</c>.</summary>
    public const string About = "Broadsheet storage: stores every article version and publishes change events.";

    /// <summary>Registers the services of Storage.</summary>
    public override void Add(WebApplicationBuilder builder)
    {
        if (builder.Configuration.GetMongoConnection() is { } connection)
        {
            var database = new Lazy<MongoDB.Driver.IMongoDatabase>(() => MongoDatabase.Open(connection, "storage"));
            builder.Services.AddSingleton(database);
            builder.Services.AddSingleton<IArticleStore>(_ => new MongoArticleStore(database.Value));
            builder.Services.AddSingleton<ILivePostStore>(_ => new MongoLivePostStore(database.Value));
            builder.Services.AddSingleton<ILocalMediaStore>(_ => new MongoMediaStore(database.Value));
            builder.Services.AddSingleton<WriteJournal>(_ => new MongoWriteJournal(
                database.Value,
                ("articles", "articles"),
                ("live-posts", "livePosts")
            ));
            builder.Services.AddHostedService<EmptyDatabaseGuard>();
        }
        else
        {
            builder.Services.AddSingleton(OpenSqliteStore);
            builder.Services.AddSingleton<IArticleStore>(services => services.GetRequiredService<SqliteArticleStore>());
            builder.Services.AddSingleton<ILivePostStore>(services =>
                services.GetRequiredService<SqliteArticleStore>().Posts
            );
            builder.Services.AddSingleton<ILocalMediaStore>(services => new FileMediaStore(
                services.GetRequiredService<FileInventory>().GetPath("media")
            ));
            builder.Services.AddSingleton(services => services.GetRequiredService<SqliteArticleStore>().Journal);
            builder.AddStartCheck(CheckStores);
        }
        builder.AddReadiness("store", (services, cancellation) =>
            services.GetRequiredService<IArticleStore>().GetUnavailableReasonAsync(cancellation)
        );

        builder.AddMeasurement("articles", async (services, cancellation) =>
        {
            var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
            var counts = await services.GetRequiredService<IArticleStore>().CountArticlesAsync(now, cancellation);
            counts.Record(now);
        });

        builder.AddValidatedOptions<StorageOptions>("Storage");
        builder.AddStoreFailures();
        builder.AddPrimaryStore(
            new("storage") { Open = services => services.GetRequiredService<SqliteArticleStore>().Database }
        );
        builder.AddPrimaryStore(new("media"));
        builder.AddPrimaryStore(new("recordings"));
        // EmptyStoreCheck guards the articles of sites that have no inventory yet. One consent serves for both.
        builder
            .Services.AddOptions<StorageOptions>()
            .PostConfigure<IOptions<DatabaseOptions>>(
                (storage, database) => storage.StartEmpty |= database.Value.IsGivenUp("storage")
            );
        builder.AddSharding(
            "storage",
            "articles",
            "versions",
            "claims",
            "livePosts",
            "masters.chunks",
            "renditions.chunks",
            MongoChunkStore.Collection
        );
        StoredSiteRecords.AddCopy(builder, "storage", needsRedirects: false);
        builder.Services.AddSingleton<ArticleAnnouncer>();
        builder.Services.AddSingleton<ArticleEditor>();
        builder.Services.AddSingleton<ArticleEraser>();
        builder.Services.AddSingleton<LivePostEditor>();
        AddJobs(builder.Services);
        AddReleaseGuard(builder);
        builder.AddWarning("article clock", services => services.GetRequiredService<ArticleClockCheck>().Warning);
        builder.Services.AddSingleton<ISiteRecordListener>(services => services.GetRequiredService<EditionMover>());
        builder.Services.AddSingleton<DuplicateResolver>();
        builder.Services.AddSingleton<StoryLinker>();

        builder.Services.AddStorageBackup();
        builder.AddMedia();
        builder.AddRecordings();
    }

    private static void AddReleaseGuard(WebApplicationBuilder builder)
    {
        WaitingWritesClient.AddTo(builder);
        builder.Services.AddSingleton<ReleaseGuard.Source>(services =>
            services.GetRequiredService<WaitingWritesClient>().ListAsync
        );
        builder.Services.AddSingleton<ReleaseGuard>();
        builder.AddWarning("releases", services => services.GetRequiredService<AnnouncementSweep>().Warning);
        builder.AddMeasurement("releases", (services, _) =>
        {
            var waiting = services.GetRequiredService<AnnouncementSweep>().WaitingReleases;
            var waited = services.GetRequiredService<TimeProvider>().GetUtcNow() - waiting.Oldest;
            SiteMetrics.ReleaseWait.Record(waited?.TotalSeconds ?? 0);
            return Task.CompletedTask;
        });
    }

    private static void AddJobs(IServiceCollection services)
    {
        var hour = TimeSpan.FromHours(1);
        services.AddJob<AnnouncementSweep>();
        services.AddJob<EditionMover>();
        // The first pause lets the names arrive.
        services.AddJob<FormerNameRepair>(
            new("former-names", TimeSpan.FromDays(1)) { FirstPause = TimeSpan.FromMinutes(1) },
            (repair, stopping) => repair.RunAsync(stopping)
        );
        services.AddJob<ArticleClockCheck>();
        services.AddJob<FilterKeyBackfill>(new("filter-keys", hour), (backfill, stopping) =>
            backfill.RunAsync(stopping)
        );
        // Announces posts of live blogs that a crash or a broker outage left unannounced.
        services.AddJob(provider =>
        {
            var (editor, options) = (provider.GetRequiredService<LivePostEditor>(), GetOptions(provider));
            var interval = options.AnnounceWithin > options.SweepEvery ? options.AnnounceWithin : options.SweepEvery;
            return (new("post-announcements", interval) { Timeout = TimeSpan.FromSeconds(30) }, stopping =>
                editor.AnnounceOverdueAsync(options.AnnounceWithin, stopping)
            );
        });
        // Deletes comparison data of old articles.
        services.AddJob(provider =>
        {
            var (store, time) = (
                provider.GetRequiredService<IArticleStore>(),
                provider.GetRequiredService<TimeProvider>()
            );
            return (new("copy-signatures", hour) { FirstPause = hour }, stopping =>
                store.CopyIndex.DeleteAsync(time.Now() - GetOptions(provider).CopiesWithin, stopping)
            );
        });

        static StorageOptions GetOptions(IServiceProvider provider) =>
            provider.GetRequiredService<IOptions<StorageOptions>>().Value;
    }

    // The file is checked here, because other services may ask for the store before the start checks run.
    private static SqliteArticleStore OpenSqliteStore(IServiceProvider services)
    {
        var path = services.GetRequiredService<FileInventory>().GetPath("storage");
        var data = services.GetRequiredService<DataFolder>();
        EmptyStoreCheck.CheckFile(data, services.GetRequiredService<IOptions<StorageOptions>>().Value);
        return new(path, services.GetRequiredService<ILogger<SqliteArticleStore>>());
    }

    private static void CheckStores(IServiceProvider services)
    {
        var (data, options) = (
            services.GetRequiredService<DataFolder>(),
            services.GetRequiredService<IOptions<StorageOptions>>().Value
        );
        EmptyStoreCheck
            .CheckStoreAsync(services.GetRequiredService<IArticleStore>(), data, options)
            .GetAwaiter()
            .GetResult();
    }

    /// <summary>Adds the consumers of Storage to the bus of the process.</summary>
    public override void AddConsumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumer<StoreArticle>();
        bus.AddConsumer<ExecuteOrder>();
    }

    /// <summary>
    /// Maps the routes. Renditions of pictures are public. The other routes are for services and operators; the gateway
    /// does not forward them.
    /// </summary>
    public override void Map(IEndpointRouteBuilder routes)
    {
        routes.MapGet("/articles/export", ArticleExport.StreamArticlesAsync);
        routes.MapGet("/status", StatusRoute.ReadAsync);
        routes.MapDesk();
        routes.MapSiteExport();
        routes.MapErasure();
        routes.MapExpiry();
        routes.MapRefiling();
        routes.MapLivePostEdits();
        routes.MapMedia();
        routes.MapRecordings();
        routes.MapLibrary();
        routes.MapStorageBackup();
    }

    public override Task<bool> IsEmptyAsync(IServiceProvider services, CancellationToken cancellation) =>
        services.GetRequiredService<IArticleStore>().IsEmptyAsync(cancellation);
}
