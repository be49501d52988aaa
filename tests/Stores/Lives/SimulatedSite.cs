using System.Collections.Concurrent;
using System.Net;
using System.Reflection;
using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Rendering;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Search;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using Broadsheet.Tests.Stores.Storage;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Broadsheet.Tests.Stores.Lives;

/// <summary>
/// Storage, Rendering and Search with the test's clock. The test decides whether events arrive late, twice, in another
/// order or not at all, and whether publishing fails as in a crash.
/// </summary>
internal sealed class SimulatedSite : IAsyncDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly IOptions<SiteOptions> SiteOptions = Options.Create(new SiteOptions());

    private readonly IArticleStore store;
    private readonly Func<string?> createMongoConnection;
    private readonly Random random = new(1);
    private readonly RecordingBus recorder;
    private readonly IBus bus;
    private readonly List<ArticlePublished> delivered = [];
    private readonly string root = Directory.CreateTempSubdirectory("broadsheet-lives-").FullName;
    private readonly SqliteArticleStore posts;
    private AnnouncementSweep sweep = null!;
    private WebApplication rendering = null!;
    private DataFolder indexFolder = null!;
    private ArticleIndex index = null!;
    private DateTimeOffset synchronisedAt;
    private string[] publicExport = [];

    private SimulatedSite(IArticleStore store, Func<string?> createMongoConnection)
    {
        (this.store, this.createMongoConnection) = (store, createMongoConnection);
        // No article here has posts.
        posts = new SqliteArticleStore(Path.Combine(root, "posts.db"));
        bus = DispatchProxy.Create<IBus, RecordingBus>();
        recorder = (RecordingBus)(object)bus;
        Listeners = new SimulatedListeners(root, Time);
        recorder.OnPagesChanged = Listeners.Hub.QueueChanges;
        Restart();
    }

    /// <summary>The clock of all services.</summary>
    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero));

    public SimulatedListeners Listeners { get; }

    public StoreArticle Receiver { get; private set; } = null!;

    public ExecuteOrder Orders { get; private set; } = null!;

    public ArticleEditor Editor { get; private set; } = null!;

    /// <summary>Creates a site on a store.</summary>
    /// <param name="store">The articles.</param>
    /// <param name="createMongoConnection">Returns a connection to a new database, or null for SQLite.</param>
    public static async Task<SimulatedSite> StartAsync(IArticleStore store, Func<string?> createMongoConnection)
    {
        var site = new SimulatedSite(store, createMongoConnection);
        await site.Listeners.StartAsync();
        await site.RebuildAsync();
        return site;
    }

    /// <summary>Creates Storage's services again, so that their data in memory are lost.</summary>
    public void Restart()
    {
        var options = Options.Create(new StorageOptions { AnnounceWithin = TimeSpan.Zero });
        var announcer = new ArticleAnnouncer(store, bus);
        Editor = new ArticleEditor(store, announcer, bus, SiteOptions, Time, NullLogger<ArticleEditor>.Instance);
        var duplicates = new DuplicateResolver(store, Editor, options, Time);
        var guard = StorageServices.CreateIdleGuard(store, Editor, Time);
        Receiver = new StoreArticle(
            Editor,
            duplicates,
            new StoryLinker(store, Editor, announcer, options, Time),
            guard,
            announcer,
            bus,
            new(NullLogger<BusConnectionMonitor>.Instance)
        );
        Orders = new ExecuteOrder(
            store,
            Editor,
            duplicates,
            guard,
            bus,
            new(NullLogger<BusConnectionMonitor>.Instance),
            Time
        );
        sweep = new AnnouncementSweep(
            store,
            announcer,
            Editor,
            guard,
            options,
            Time,
            NullLogger<AnnouncementSweep>.Instance
        );
    }

    /// <summary>Runs an action during which publishing may fail. What it stored before that stays.</summary>
    public async Task CrashSometimesAsync(Func<Task> action)
    {
        recorder.FailsSometimes = true;
        try
        {
            await action();
        }
        finally
        {
            recorder.FailsSometimes = false;
        }
    }

    /// <summary>Makes all due changes, announces the rest, and brings all events to Rendering and Search.</summary>
    public async Task SettleAsync()
    {
        Time.Advance(TimeSpan.FromMilliseconds(10));
        do await sweep.SweepAsync(None);
        while (
            (await store.FindDueAsync(Time.Now(), 1, None)).Count > 0
            || (await store.FindUnannouncedAsync(Time.Now(), Time.Now(), 1, None)).Count > 0
        );
        var events = recorder.TakeEvents();
        await Listeners.QueueWebhooksAsync(events);
        switch (random.Next(8))
        {
            case 0:
                // The broker has lost these events.
                await CatchUpAsync(synchronisedAt - TimeSpan.FromMinutes(2));
                break;
            case 1:
                await RebuildAsync();
                break;
            default:
                // Some earlier events are repeated.
                var batch = events.Concat(delivered.Where(_ => random.Next(20) == 0)).ToArray();
                random.Shuffle(batch);
                await ShowAsync(batch);
                await Listeners.QueueWebhooksAsync(batch);
                break;
        }
        delivered.AddRange(events);
        if (delivered.Count > 2_000)
            delivered.RemoveRange(0, delivered.Count - 2_000);
        index.Refresh();
        publicExport = await ExportAsync(QueryString.Create("redact", "true"));
    }

    /// <summary>The lines of an article in the export that clients of the API get.</summary>
    public string ReadExport(string id) =>
        string.Concat(publicExport.Where(line => line.Contains(id, StringComparison.Ordinal)));

    /// <summary>
    /// Everything that readers get of an article: by its id, in the feed of its topic and by a search for its headline.
    /// </summary>
    public async Task<ReaderView> ReadAsync(string id, string topic, string headline)
    {
        var (pages, feeds) = (
            rendering.Services.GetRequiredService<SitePages>(),
            rendering.Services.GetRequiredService<FeedPages>()
        );
        var link = await rendering.Services.GetRequiredService<ArticlePages>().FollowPermanentLinkAsync(id, None);
        var page = link.Location is { } path
            ? await pages.GetByAddressAsync(PathString.FromUriComponent(path), new QueryCollection(), None)
            : link;
        var feed = await feeds.GetFeedAsync("/topics/" + topic, FeedFormat.Rss, null, None);
        using var view = index.OpenView();
        var found = await view.FindAsync(new SearchRequest(headline), Time.Now());
        return new ReaderView(
            page.Status,
            Encoding.UTF8.GetString(page.Content),
            feed.Status == StatusCodes.Status200OK ? Encoding.UTF8.GetString(feed.Content) : "",
            string.Join(' ', found.Hits.Select(hit => hit.Headline))
        );
    }

    private async Task ShowAsync(IReadOnlyList<ArticlePublished> versions)
    {
        if (versions.Count == 0)
            return;
        foreach (var version in versions)
            index.Write(version.Article);
        await rendering
            .Services.GetRequiredService<ReadModelUpdater>()
            .UpdateBatchAsync(versions, receipts: true, None);
    }

    // Rendering and Search start empty and read Storage's export.
    private async Task RebuildAsync()
    {
        await StopReadersAsync();
        var folder = Path.Combine(root, Guid.NewGuid().ToString("N"));
        var builder = ProcessDefaults.CreateBuilder([]);
        builder.Configuration["Data"] = Path.Combine(folder, "rendering");
        builder.Configuration["ConnectionStrings:MongoDB"] = createMongoConnection();
        builder.AddDefaults("test").AddSite();
        builder.Logging.ClearProviders();
        builder.AddModule(new RenderingService());
        builder.Services.Replace(ServiceDescriptor.Singleton<TimeProvider>(Time));
        builder.Services.AddSingleton(bus).AddSingleton<BusConnectionMonitor>();
        builder.Services.AddHttpClient("search").ConfigurePrimaryHttpMessageHandler(() => new EmptySearch());
        // Never started, so that nothing runs in the background.
        rendering = builder.Build();
        indexFolder = new DataFolder(Path.Combine(folder, "index"));
        index = new ArticleIndex(indexFolder, Options.Create(new SearchOptions()), NullLogger<ArticleIndex>.Instance);
        // Creates the indexes, as at every start.
        await rendering.Services.GetRequiredService<IReadModel>().GetCheckpointAsync(None);
        await CatchUpAsync(DateTimeOffset.UnixEpoch);
        rendering.Services.GetRequiredService<ReadModelUpdater>().IsComplete = true;
    }

    private async Task CatchUpAsync(DateTimeOffset since)
    {
        var lines = await ExportAsync(QueryString.Create("since", since.ToString("O")));
        foreach (
            var batch in lines
                .Select(line => JsonSerializer.Deserialize<ArticlePublished>(line, JsonDefaults.Options)!)
                .Chunk(200)
        )
            await ShowAsync(batch);
        synchronisedAt = Time.Now();
    }

    private async Task<string[]> ExportAsync(QueryString query)
    {
        using var body = new MemoryStream();
        await using var services = new ServiceCollection()
            .AddSingleton(new PictureRules(new(), Time))
            .BuildServiceProvider();
        var context = new DefaultHttpContext
        {
            RequestServices = services,
            Request = { QueryString = query },
            Response = { Body = body },
        };
        await ArticleExport.StreamArticlesAsync(context, store, posts.Posts, Editor, SiteOptions, Time);
        return Encoding.UTF8.GetString(body.ToArray()).Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private async Task StopReadersAsync()
    {
        if (rendering is null)
            return;
        await rendering.DisposeAsync();
        index.Dispose();
        indexFolder.Dispose();
    }

    public async ValueTask DisposeAsync()
    {
        await StopReadersAsync();
        await Listeners.DisposeAsync();
        posts.Dispose();
        Directory.Delete(root, recursive: true);
    }

    private sealed class EmptySearch : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent("[]") });
    }

    /// <summary>Keeps the versions that Storage announces. Not sealed, because the proxy derives from it.</summary>
    internal class RecordingBus : DispatchProxy
    {
        private readonly ConcurrentQueue<ArticlePublished> events = new();

        public bool FailsSometimes { get; set; }

        public Action<PagesChanged>? OnPagesChanged { get; set; }

        public IReadOnlyList<ArticlePublished> TakeEvents()
        {
            var taken = new List<ArticlePublished>();
            while (events.TryDequeue(out var version))
                taken.Add(version);
            return taken;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (FailsSometimes && Random.Shared.Next(30) == 0)
                return Task.FromException(new CrashException());
            switch (args![0])
            {
                case PagesChanged changed:
                    OnPagesChanged?.Invoke(changed);
                    break;
                case ArticlePublished published:
                    Add(published);
                    break;
                case ArticleWithdrawn withdrawn:
                    Add(withdrawn);
                    break;
                case EventBatch<ArticlePublished> batch:
                    batch.Events.ToList().ForEach(Add);
                    break;
                case EventBatch<ArticleWithdrawn> batch:
                    batch.Events.ToList().ForEach(Add);
                    break;
            }
            return Task.CompletedTask;
        }

        private void Add(ArticlePublished published) => events.Enqueue(published);

        private void Add(ArticleWithdrawn withdrawn) =>
            events.Enqueue(new ArticlePublished { Article = withdrawn.Article, StoredAt = withdrawn.StoredAt });
    }
}
