using System.Collections.Concurrent;
using System.Diagnostics;
using System.Threading.Channels;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Hosting.Modules;
using MassTransit;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Stores accepted articles and delivers each to Storage. It sends an article at once, and again after growing pauses,
/// until Storage has confirmed it. The sender of an article waits until it is stored, but never for the bus. The number
/// of unconfirmed articles is limited; if more arrive, they wait in the store, in their order. An article with pictures
/// waits some seconds for them, in a separate queue, so that it delays no others.
/// </summary>
internal sealed partial class Outbox(
    IAcceptanceStore store,
    IFailedAcceptances failedAcceptances,
    PictureAttacher pictures,
    LatePictureSender latePictures,
    IBus bus,
    BusConnectionMonitor watch,
    TimeProvider time,
    ILogger<Outbox> logger
) : BackgroundService, IBackgroundJob
{
    private const int MaxConcurrency = 16;
    private const int PageSize = 500;

    private const int MaxBatchSize = 64;

    // Further articles wait for the sweep.
    private const int MaxOverflow = 100_000;
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(5);

    // Time that an article waits while Storage cannot store its pictures. A restart of Storage takes less. Afterwards
    // the article is sent without them.
    private static readonly TimeSpan MaxPictureWait = TimeSpan.FromMinutes(2);

    // Articles that do not fit are sent when the queue is empty, or by the sweep.
    private readonly Channel<Acceptance> freshQueue = Channel.CreateBounded<Acceptance>(
        new BoundedChannelOptions(2_000) { FullMode = BoundedChannelFullMode.Wait }
    );

    // Sources take turns, so a source with a thousand slow pictures hardly delays the others.
    private readonly FairQueue<Acceptance> pictureQueue = new(capacity: 1_000, perParty: 500);

    // Articles in the two queues. The sweep skips them.
    private readonly ConcurrentDictionary<Guid, bool> queuedIds = new();

    // Articles that did not fit into freshQueue.
    private readonly ConcurrentDictionary<Guid, bool> overflowIds = new();
    private readonly AcceptanceSender sender = new(store, bus, time, logger);
    private readonly JobTimer timer = new(time);

    /// <summary>Notes that Storage has confirmed acceptances, so that others can be sent.</summary>
    public void MarkAnswered(IEnumerable<Guid> receipts) => sender.MarkAnswered(receipts);

    /// <summary>Accepts an operator's order. When this returns, it cannot be lost any more.</summary>
    public Task AcceptAsync(ArticleOrdered order, CancellationToken cancellation) =>
        AddAsync(
            [
                new Acceptance
                {
                    Id = order.ReceiptId,
                    ReceivedAt = order.OrderedAt,
                    Order = order,
                    IsTakedown = order.Pin is null ? true : null,
                    TraceParent = Activity.Current?.Id,
                },
            ],
            mayNeedPictures: false,
            cancellation
        );

    /// <summary>Accepts articles together. When this returns, none of them can be lost any more.</summary>
    public Task AcceptAsync(IReadOnlyCollection<PendingArticle> articles, CancellationToken cancellation) =>
        AddAsync(CreateAcceptances(articles), mayNeedPictures: true, cancellation);

    /// <summary>Accepts an article whose pictures are attached. Fetched again, they could be late again.</summary>
    public Task AcceptWithPicturesAsync(PendingArticle article, CancellationToken cancellation) =>
        AddAsync(CreateAcceptances([article]), mayNeedPictures: false, cancellation);

    private List<Acceptance> CreateAcceptances(IReadOnlyCollection<PendingArticle> articles)
    {
        var now = time.Now();
        return articles
            .Select(incoming => new Acceptance
            {
                Id = Guid.CreateVersion7(now),
                ReceivedAt = now,
                Article = incoming.Article,
                Rank = incoming.Rank,
                Origin = incoming.CompleteOrigin(),
                Fingerprint = incoming.Fingerprint,
                TraceParent = Activity.Current?.Id,
            })
            .ToList();
    }

    private async Task AddAsync(
        IReadOnlyList<Acceptance> acceptances,
        bool mayNeedPictures,
        CancellationToken cancellation
    )
    {
        acceptances = await PendingOriginals.RestrictTranslationsAsync(acceptances, store, cancellation);
        acceptances = await MarkTakedownsAsync(acceptances, cancellation);
        await store.AddAsync(acceptances, cancellation);
        foreach (var acceptance in acceptances)
        {
            if (mayNeedPictures && HoldForPictures(acceptance))
                continue;
            if (queuedIds.TryAdd(acceptance.Id, true) && !freshQueue.Writer.TryWrite(acceptance))
            {
                queuedIds.TryRemove(acceptance.Id, out _);
                if (overflowIds.Count < MaxOverflow)
                    overflowIds.TryAdd(acceptance.Id, true);
            }
        }
    }

    // The first copy of an article takes nothing from readers by being restricted.
    private async Task<IReadOnlyList<Acceptance>> MarkTakedownsAsync(
        IReadOnlyList<Acceptance> acceptances,
        CancellationToken cancellation
    )
    {
        var limited = acceptances.Where(IsLimited).Select(acceptance => acceptance.ArticleId).ToList();
        var known = limited is [] ? [] : await store.FindAllAsync(limited, cancellation);
        var knownIds = known.OfType<ReceiptState>().Select(receipt => receipt.Id).ToHashSet();
        return [.. acceptances.Select(one => IsTakedown(one) ? one with { IsTakedown = true } : one)];

        bool IsTakedown(Acceptance acceptance) =>
            acceptance.Article?.Status == ArticleStatus.Withdrawn
            || (IsLimited(acceptance) && knownIds.Contains(acceptance.ArticleId));

        static bool IsLimited(Acceptance acceptance) =>
            acceptance.Article?.RestrictedTo is [_, ..]
            || acceptance.Article?.Expires <= acceptance.ReceivedAt
            || acceptance.Article?.UnpublishAt <= acceptance.ReceivedAt;
    }

    // Puts an article with pictures into its queue, and returns false for others. If the queue is full, the sweep finds
    // the article later.
    private bool HoldForPictures(Acceptance acceptance)
    {
        if (!NeedsPictures(acceptance))
            return false;
        if (
            queuedIds.TryAdd(acceptance.Id, true)
            && !pictureQueue.TryAdd(PictureImporter.GetParty(acceptance.Article!.Source), acceptance)
        )
            queuedIds.TryRemove(acceptance.Id, out _);
        return true;
    }

    // An import has stored or reported each picture, and may have been told not to download any.
    private static bool NeedsPictures(Acceptance acceptance) =>
        acceptance.Article is { } article
        && PictureAttacher.NeedsPictures(article)
        && (article.ImportedVersion is null || acceptance.Origin?.Edit is not null);

    public bool IsIdle => timer.IsWaiting && queuedIds.IsEmpty && overflowIds.IsEmpty;

    public void PollNow() => timer.Wake();

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        // The broker may have lost its disk, so unconfirmed articles are sent again at once.
        watch.Restored += sender.ForgetAll;
        try
        {
            await Task.WhenAll(SendFreshAsync(stopping), SendPictureQueueAsync(stopping), SweepAsync(stopping));
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
        finally
        {
            watch.Restored -= sender.ForgetAll;
        }
    }

    private async Task SendFreshAsync(CancellationToken stopping)
    {
        while (await freshQueue.Reader.WaitToReadAsync(stopping))
        {
            var batch = new List<Acceptance>();
            while (batch.Count < MaxBatchSize && freshQueue.Reader.TryRead(out var next))
                batch.Add(next);
            await sender.SendAsync(batch, stopping);
            foreach (var acceptance in batch)
                queuedIds.TryRemove(acceptance.Id, out _);
            if (!freshQueue.Reader.TryPeek(out _) && !overflowIds.IsEmpty && watch.IsConnected)
                await SendOverflowAsync(stopping);
        }
    }

    // Reads them from the store, in order.
    private async Task SendOverflowAsync(CancellationToken stopping)
    {
        var now = overflowIds.Keys.ToList();
        try
        {
            for (
                var after = Guid.Empty;
                await store.ListWaitingAsync(after, PageSize, stopping) is { Count: > 0 } page;
                after = page[^1].Id
            )
                foreach (
                    var batch in page.Where(acceptance =>
                            overflowIds.TryRemove(acceptance.Id, out _) && !sender.IsUnanswered(acceptance.Id)
                        )
                        .Chunk(MaxBatchSize)
                )
                    await sender.SendAsync(batch, stopping);
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            Log.SweepFailed(logger, exception);
        }
        // The rest is left to the sweep, or was confirmed by another process.
        foreach (var id in now)
            overflowIds.TryRemove(id, out _);
    }

    private Task SendPictureQueueAsync(CancellationToken stopping) =>
        Parallel.ForEachAsync(
            pictureQueue.ReadAllAsync(stopping),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = stopping },
            SendQueuedAsync
        );

    private async ValueTask SendQueuedAsync(Acceptance acceptance, CancellationToken stopping)
    {
        try
        {
            await SendWithPicturesAsync(acceptance, sender.SendAsync, stopping);
        }
        finally
        {
            queuedIds.TryRemove(acceptance.Id, out _);
        }
    }

    /// <summary>Attaches the pictures that arrive in time, and hands the article to <paramref name="send"/>.</summary>
    public async Task SendWithPicturesAsync(
        Acceptance acceptance,
        Func<Acceptance, CancellationToken, ValueTask> send,
        CancellationToken stopping
    )
    {
        if (!NeedsPictures(acceptance))
        {
            await send(acceptance, stopping);
            return;
        }
        var hold = LatePictureSender.ChooseHold(acceptance.Origin);
        var illustrated = await pictures.AttachPicturesAsync(acceptance.Article!, stopping, hold: hold);
        // Storage is probably restarting. The sweep tries again, so that the article does not lose its pictures.
        if (illustrated.ShouldRetry && MayStillWait(acceptance))
            return;
        await latePictures.RecordMissingAsync(acceptance.Fingerprint, illustrated, stopping);
        var late = illustrated.PendingPictures is null
            ? null
            : await latePictures.RecordAsync(acceptance, illustrated.Article, stopping);
        await send(acceptance with { Article = illustrated.Article }, stopping);
        if (late is not null)
            _ = latePictures.FollowAsync(late, illustrated.PendingPictures!, stopping);
    }

    private bool MayStillWait(Acceptance acceptance) => time.Now() - acceptance.ReceivedAt < MaxPictureWait;

    private async Task SweepAsync(CancellationToken stopping)
    {
        for (; ; await timer.WaitAsync(SweepInterval, stopping))
        {
            if (!watch.IsConnected)
                continue;
            try
            {
                await SendWaitingAsync(stopping);
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                Log.SweepFailed(logger, exception);
            }
        }
    }

    private async Task SendWaitingAsync(CancellationToken stopping)
    {
        var repeated = 0;
        // Articles with a failed message wait for an operator. Meanwhile they do not count as unconfirmed.
        var failed = await failedAcceptances.ListReceiptsAsync(stopping);
        MarkAnswered(failed);
        for (
            var after = Guid.Empty;
            await store.ListWaitingAsync(after, PageSize, stopping) is { Count: > 0 } page;
            after = page[^1].Id
        )
        {
            var now = time.Now();
            var due = page.Where(acceptance =>
                    !queuedIds.ContainsKey(acceptance.Id)
                    && acceptance.IsParked is null
                    && !failed.Contains(acceptance.Id)
                    && StoredTimes.IsDue(
                        sender.GetNextAttempt(acceptance.Id) ?? acceptance.ReceivedAt + SweepInterval,
                        now
                    )
                )
                .Where(acceptance => !HoldForPictures(acceptance))
                .ToList();
            foreach (var batch in due.Where(acceptance => !sender.IsUnanswered(acceptance.Id)).Chunk(MaxBatchSize))
                await sender.SendAsync(batch, stopping);
            // Each is sent alone, so that a faulty one cannot hold up the others again.
            var again = due.Where(acceptance => sender.IsUnanswered(acceptance.Id)).ToList();
            await Parallel.ForEachAsync(
                again,
                new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = stopping },
                sender.SendAsync
            );
            repeated += again.Count;
        }
        await sender.ForgetAnsweredAsync(stopping);
        if (repeated > 0)
        {
            SiteMetrics.OutboxRepeats.Add(repeated);
            Log.Repeated(logger, repeated);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Sent {Repeated} accepted articles to Storage again")]
        public static partial void Repeated(ILogger logger, int repeated);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not read the accepted articles that wait for Storage; trying again"
        )]
        public static partial void SweepFailed(ILogger logger, Exception exception);
    }
}
