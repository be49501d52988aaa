using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Concurrency;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Finds out, before a text becomes public, which writes of its article Ingestion has accepted that Storage has not
/// applied. Concurrent questions share one request.
/// </summary>
internal sealed partial class ReleaseGuard
{
    // Translations of translations are rare, and articles may name each other as their originals.
    private const int MaxOriginals = 3;
    private const int MaxQuestions = 256;

    private readonly Source listWaiting;
    private readonly IArticleStore store;
    private readonly ArticleEditor editor;
    private readonly TimeSpan waitLimit;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly RequestBatcher<Question, WaitingWrites?> questions;
    private DateTimeOffset? silentSince;

    public ReleaseGuard(
        Source listWaiting,
        IArticleStore store,
        ArticleEditor editor,
        IOptions<StorageOptions> options,
        TimeProvider time,
        ILogger<ReleaseGuard> logger
    )
    {
        this.listWaiting = listWaiting;
        this.store = store;
        this.editor = editor;
        this.time = time;
        this.logger = logger;
        waitLimit = options.Value.ReleaseWaitLimit;
        questions = new(AskAllAsync, MaxQuestions);
    }

    /// <summary>Asks Ingestion, and throws an <see cref="OutageException"/> if it does not answer.</summary>
    public delegate Task<WaitingWrites> Source(WaitingWritesQuery query, CancellationToken cancellation);

    /// <summary>Whether Ingestion has left the latest question unanswered.</summary>
    public bool IsIngestionSilent => silentSince is not null;

    /// <summary>The command for a copy, with what waits for it and its original; null if that is unknown.</summary>
    public async Task<ArticleCommand.Receive?> TryPrepareAsync(
        ArticleReceived copy,
        StoredArticle? current,
        CancellationToken cancellation
    )
    {
        var question = new Question(copy.Article.Id, current, copy.ReceivedAt)
        {
            OwnReceipt = copy.ReceiptId,
            HasEmbargo = (copy.Article.Embargo ?? current?.Article.Embargo) is not null,
        };
        if (await TryAskAsync(question, cancellation) is not { } waiting)
            return null;
        var command = new ArticleCommand.Receive(copy) { Waiting = waiting };
        if (current?.IsPublic == true || (copy.Article.TranslationOf ?? current?.Article.TranslationOf) is not { } link)
            return command;
        var originals = await TryListOriginalsAsync(link.Id, copy.ReceivedAt, cancellation);
        return originals is null ? null : command with { OriginalState = Forecast(originals) };
    }

    /// <summary>The command for a revival, with what waits for the article and its original; null if unknown.</summary>
    public async Task<ArticleCommand?> TryPrepareRevivalAsync(
        ArticleCommand revival,
        ArticleOrdered order,
        StoredArticle current,
        CancellationToken cancellation
    )
    {
        var question = new Question(current.Id, current, order.OrderedAt) { OwnReceipt = order.ReceiptId };
        if (await TryAskAsync(question, cancellation) is not { } waiting)
            return null;
        var originals = await TryListOriginalsAsync(current.Article.TranslationOf?.Id, order.OrderedAt, cancellation);
        return originals is null ? null : revival with { Waiting = waiting, OriginalState = Forecast(originals) };
    }

    /// <summary>
    /// Whether Storage has applied all that Ingestion has accepted for an article, and for the original of a
    /// translation that is off the site. False if that is unknown.
    /// </summary>
    /// <param name="stored">The article.</param>
    /// <param name="due">The time since which its release has waited.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async Task<bool> IsClearAsync(StoredArticle stored, DateTimeOffset due, CancellationToken cancellation)
    {
        var question = new Question(stored.Id, stored, due) { HasEmbargo = stored.IsUnderEmbargo };
        var waiting = await TryAskAsync(question, cancellation);
        if (waiting is null || waiting.HasAny())
            return false;
        if (stored is not { IsPublic: false, Article.TranslationOf: { } link })
            return true;
        var originals = await TryListOriginalsAsync(link.Id, due, cancellation);
        return originals is not null && originals.TrueForAll(original => !original.Waiting.HasAny());
    }

    // The original, its own original and so on. Null if their writes are unknown.
    private async Task<List<Original>?> TryListOriginalsAsync(
        string? id,
        DateTimeOffset since,
        CancellationToken cancellation
    )
    {
        var originals = new List<Original>();
        while (id is not null && originals.Count < MaxOriginals)
        {
            var question = new Question(id, await store.FindAsync(id, cancellation), since) { HasEmbargo = true };
            if (await TryAskAsync(question, cancellation) is not { } waiting)
                return null;
            // Read again, because a write that was confirmed meanwhile is in neither.
            var stored = await store.FindAsync(id, cancellation);
            originals.Add(new(stored, waiting));
            var article = waiting.Copies is [.., var last] ? last.Article : null;
            id = stored?.IsPublic == true ? null : (article?.TranslationOf ?? stored?.Article.TranslationOf)?.Id;
        }
        return originals;
    }

    // The first original as it will be after its writes. Null if it does not exist.
    private StoredArticle? Forecast(List<Original> originals)
    {
        StoredArticle? forecast = null;
        foreach (var (stored, waiting) in Enumerable.Reverse(originals))
        {
            var copies = waiting.Copies.Select(copy =>
                (copy.ReceivedAt, copy.ReceiptId, Command: (ArticleCommand)new ArticleCommand.Receive(copy))
            );
            var orders = waiting.Orders.Select(order =>
                (ReceivedAt: order.OrderedAt, order.ReceiptId, Command: (ArticleCommand)new ArticleCommand.Order(order))
            );
            var itsOriginal = forecast;
            forecast = stored;
            foreach (var (_, receipt, command) in copies.Concat(orders).OrderBy(write => write.ReceivedAt))
            {
                var id = stored?.Id ?? waiting.Copies.FirstOrDefault()?.Article.Id ?? "";
                var others = WaitingWriteRules.SelectUnapplied(waiting, id, forecast, receipt);
                var prepared = command.WithOriginal(itsOriginal) with { Waiting = others };
                forecast = editor.Decide(forecast, prepared).Value ?? forecast;
            }
        }
        return forecast;
    }

    private async Task<WaitingWrites?> TryAskAsync(Question question, CancellationToken cancellation)
    {
        if (await questions.SubmitAsync(question, cancellation) is { } all)
            return WaitingWriteRules.SelectUnapplied(all, question.Id, question.Stored, question.OwnReceipt);
        // Both count, or a Storage that returns from a long outage would give up at its first failed question.
        var limitStart = time.Now() - waitLimit;
        var isOverLimit = waitLimit > TimeSpan.Zero && silentSince <= limitStart && question.Since <= limitStart;
        if (!isOverLimit)
            return null;
        Log.Forced(logger, question.Id);
        return WaitingWrites.None;
    }

    // An outage is a null, because the batcher would repeat each question after an exception.
    private async Task<IReadOnlyList<WaitingWrites?>> AskAllAsync(
        IReadOnlyList<Question> batch,
        CancellationToken cancellation
    )
    {
        var byId = batch
            .SelectMany(question => question.ListIds().Select(id => (Id: id, Question: question)))
            .ToLookup(pair => pair.Id, pair => pair.Question);
        // Two writes of one article in a batch must learn of each other.
        var inHand = batch.Where(question => question.ListIds().All(id => byId[id].Count() == 1));
        var query = new WaitingWritesQuery(
            [.. byId.Select(same => same.Key)],
            [.. inHand.Select(question => question.OwnReceipt)],
            batch.Any(question => question.HasEmbargo)
        );
        WaitingWrites? all = null;
        try
        {
            all = await listWaiting(query, cancellation);
            silentSince = null;
        }
        catch (OutageException outage)
        {
            if (silentSince is null)
                Log.Silent(logger, outage.InnerException?.Message);
            silentSince ??= time.Now();
        }
        return [.. batch.Select(_ => all)];
    }

    private sealed record Question(string Id, StoredArticle? Stored, DateTimeOffset Since)
    {
        public Guid OwnReceipt { get; init; }

        public bool HasEmbargo { get; init; }

        public IEnumerable<string> ListIds() => WaitingWriteRules.ListIds(Id, Stored).Distinct();
    }

    private sealed record Original(StoredArticle? Stored, WaitingWrites Waiting);

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "New and scheduled texts wait, because Ingestion does not say what it has accepted: {Reason}"
        )]
        public static partial void Silent(ILogger logger, string? reason);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Article {Id} waits no longer for Ingestion, because of Storage__ReleaseWaitLimit. "
                + "Check that it was not postponed"
        )]
        public static partial void Forced(ILogger logger, string id);
    }
}
