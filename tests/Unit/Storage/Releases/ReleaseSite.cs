using System.Reflection;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using MassTransit;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Broadsheet.Tests.Unit.Storage.Releases;

/// <summary>
/// Storage on SQLite, and an Ingestion that only keeps what it has accepted. The test decides which write arrives next,
/// whether its receipt returns, and when the timer runs.
/// </summary>
internal sealed class ReleaseSite : IDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-releases-").FullName;
    private readonly SqliteArticleStore file;
    private readonly IArticleStore store;
    private readonly IBus bus;
    private readonly HashSet<Guid> receipts = [];
    private StoreArticle receiver = null!;
    private ExecuteOrder orders = null!;

    public ReleaseSite(TimeSpan waitLimit = default)
    {
        Options = new StorageOptions { ReleaseWaitLimit = waitLimit };
        file = new SqliteArticleStore(Path.Combine(folder, "storage.db"));
        store = Interceptor.Wrap<IArticleStore>(
            (method, arguments) =>
            {
                if (method.Name == nameof(IArticleStore.SaveAsync))
                    Saving?.Invoke((StoredArticle)arguments[0]!, (StoredArticle?)arguments[1]);
                return method.Invoke(file, arguments);
            }
        );
        bus = Interceptor.Wrap<IBus>(
            (_, arguments) =>
            {
                if (arguments[0] is ArticleStored receipt)
                    receipts.Add(receipt.ReceiptId);
                return Task.CompletedTask;
            }
        );
        Restart();
    }

    public FakeTimeProvider Time { get; } = new(CopySamples.Eight);

    /// <summary>The accepted copies and orders that have no receipt, in their order.</summary>
    public List<object> Waiting { get; } = [];

    public bool IsIngestionDown { get; set; }

    /// <summary>Gets each version before it is stored, and the one that it replaces.</summary>
    public Action<StoredArticle, StoredArticle?>? Saving { get; set; }

    public ArticleEditor Editor { get; private set; } = null!;

    public AnnouncementSweep Sweep { get; private set; } = null!;

    private StorageOptions Options { get; }

    /// <summary>Creates Storage's services again, so that they forget what they had in memory.</summary>
    public void Restart()
    {
        var options = new OptionsWrapper<StorageOptions>(Options);
        var site = new OptionsWrapper<SiteOptions>(CopySamples.DefaultSite);
        var announcer = new ArticleAnnouncer(store, bus);
        Editor = new ArticleEditor(store, announcer, bus, site, Time, NullLogger<ArticleEditor>.Instance);
        var guard = new ReleaseGuard(ListWaitingAsync, store, Editor, options, Time, NullLogger<ReleaseGuard>.Instance);
        var duplicates = new DuplicateResolver(store, Editor, options, Time);
        var linker = new StoryLinker(store, Editor, announcer, options, Time);
        receiver = new StoreArticle(
            Editor,
            duplicates,
            linker,
            guard,
            announcer,
            bus,
            new(NullLogger<BusConnectionMonitor>.Instance)
        );
        orders = new ExecuteOrder(
            store,
            Editor,
            duplicates,
            guard,
            bus,
            new(NullLogger<BusConnectionMonitor>.Instance),
            Time
        );
        Sweep = new AnnouncementSweep(
            store,
            announcer,
            Editor,
            guard,
            options,
            Time,
            NullLogger<AnnouncementSweep>.Instance
        );
    }

    /// <summary>Accepts a whole article whose headline no other copy has.</summary>
    public ArticleReceived Accept(
        string id,
        Func<Article, Article> change,
        bool isDesk = true,
        bool liftsEmbargo = false
    )
    {
        var now = Tick();
        var article = new Article
        {
            Id = id,
            Language = "en",
            Section = ["News"],
            Headline = $"Text of {now.ToUnixTimeMilliseconds()}",
            Body = "<p>Words.</p>",
            FirstPublished = now,
            Updated = now,
            Source = new Source { Id = "api", Name = "Desk" },
        };
        var copy = new ArticleReceived
        {
            ReceiptId = Guid.CreateVersion7(now),
            ReceivedAt = now,
            Article = change(article),
            Origin = isDesk
                ? new CopyOrigin
                {
                    By = "desk",
                    IsDesk = true,
                    IsUndated = true,
                }
                : null,
        };
        if (liftsEmbargo)
            copy = copy with { Origin = (copy.Origin ?? new()) with { LiftsEmbargo = true } };
        Waiting.Add(copy);
        return copy;
    }

    /// <summary>Accepts a kill, a revival or a pin.</summary>
    public ArticleOrdered Order(string id, Func<ArticleOrdered, ArticleOrdered> change)
    {
        var now = Tick();
        var order = change(
            new ArticleOrdered
            {
                ReceiptId = Guid.CreateVersion7(now),
                OrderedAt = now,
                ArticleId = id,
            }
        );
        Waiting.Add(order);
        return order;
    }

    /// <summary>
    /// Brings a write to Storage. It stops waiting if Storage confirms it and the receipt is not lost.
    /// </summary>
    public async Task DeliverAsync(object write, bool losesReceipt = false)
    {
        Tick();
        receipts.Clear();
        if (write is ArticleReceived copy)
            await receiver.StoreAndAnnounceAsync([copy], None);
        else if (write is ArticleOrdered order && await FindAsync(order.ArticleId) is not null)
            receipts.Add((await orders.ExecuteAndAnnounceAsync(order, None))?.ReceiptId ?? Guid.Empty);
        if (receipts.Contains(GetReceiptId(write)) && !losesReceipt && !IsIngestionDown)
            Waiting.Remove(write);
    }

    /// <summary>Delivers all writes in their order, and runs the timer.</summary>
    public async Task SettleAsync()
    {
        IsIngestionDown = false;
        foreach (var write in Waiting.ToList())
            await DeliverAsync(write);
        await AdvanceAsync(TimeSpan.Zero);
    }

    /// <summary>Moves the clock and runs the timer.</summary>
    public Task AdvanceAsync(TimeSpan duration)
    {
        Time.Advance(duration);
        return Sweep.SweepAsync(None);
    }

    public Task<StoredArticle?> FindAsync(string id) => store.FindAsync(id, None);

    /// <summary>Edits an article as Ingestion does over HTTP, with one changed field.</summary>
    public async Task<Result<ArticleEditor.Transition>> EditAsync(
        string id,
        string field,
        Func<Article, Article> change,
        DateTimeOffset? time = null,
        string? replaces = null
    )
    {
        Tick();
        var article = (await FindAsync(id))!.Unmask().Article;
        var edit = new ArticleEdit
        {
            Version = article.Version,
            Article = change(article),
            Fields = [field],
            Time = time,
            Replaces = replaces,
        };
        return await Editor.ExecuteAsync(id, new ArticleCommand.Edit(edit), None);
    }

    public static string GetArticleId(object write) =>
        write is ArticleReceived copy ? copy.Article.Id : ((ArticleOrdered)write).ArticleId;

    public void Dispose()
    {
        file.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private static Guid GetReceiptId(object write) =>
        write is ArticleReceived copy ? copy.ReceiptId : ((ArticleOrdered)write).ReceiptId;

    private DateTimeOffset Tick()
    {
        Time.Advance(TimeSpan.FromMilliseconds(1));
        return Time.GetUtcNow();
    }

    private Task<WaitingWrites> ListWaitingAsync(WaitingWritesQuery query, CancellationToken cancellation)
    {
        if (IsIngestionDown)
            throw new OutageException(new Problem("Ingestion is down."));
        var found = Waiting
            .Where(write => query.ArticleIds.Contains(GetArticleId(write)))
            .Where(write => !query.ExceptReceipts.Contains(GetReceiptId(write)))
            .ToList();
        return Task.FromResult(
            new WaitingWrites([.. found.OfType<ArticleReceived>()], [.. found.OfType<ArticleOrdered>()], [])
        );
    }

    /// <summary>
    /// Hands every call of an interface to a function. Not sealed, because the proxy derives from it.
    /// </summary>
    internal class Interceptor : DispatchProxy
    {
        private Func<MethodInfo, object?[], object?> handle = null!;

        public static T Wrap<T>(Func<MethodInfo, object?[], object?> handle)
            where T : class
        {
            var proxy = Create<T, Interceptor>();
            ((Interceptor)(object)proxy).handle = handle;
            return proxy;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => handle(targetMethod!, args!);
    }
}
