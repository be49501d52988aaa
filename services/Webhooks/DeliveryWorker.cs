using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Webhooks;

/// <summary>
/// Delivers changed feeds and webhooks' messages. Changes of a second go out together, so that a flood of articles
/// costs each subscriber of a feed one delivery. Subscribers that fail or are slow have a loop of their own.
/// </summary>
internal sealed partial class DeliveryWorker(
    SubscriberStore store,
    DeliverySender sender,
    FeedClient feeds,
    OutsideHub outsideHub,
    TimeProvider time,
    ILogger<DeliveryWorker> logger
)
{
    private const int MaxDue = 500;
    private const int DeliveriesAtOnce = 32;

    // A subscriber that was away gets this many pages of its feed at most.
    private const int MaxPages = 40;

    /// <summary>Time between two rounds of deliveries.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Age at which a message that needs no further attempt is deleted.</summary>
    public static readonly TimeSpan MaxMessageAge = TimeSpan.FromDays(7);

    // After a crash, the deliveries that the process had taken wait this long.
    private static readonly TimeSpan ClaimTime = 2 * DeliverySender.TimeLimit;

    private static readonly TimeSpan CleaningInterval = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, int> changedTags = [];
    private readonly WebhookOrder order = new(store, time);
    private readonly DueWatch<Delivery> watch = new(
        store.Deliveries,
        until => new(Delivery.ByDue.AtMost(until)) { OrderBy = Delivery.ByDue },
        time
    );

    // Confirmations wait for a round of deliveries, then for the outside hub. The kill report asks again for lost ones.
    private readonly ConcurrentQueue<Func<CancellationToken, Task>> awaitingDelivery = new();
    private readonly ConcurrentQueue<Func<CancellationToken, Task>> awaitingPing = new();
    private volatile bool isFeedUnreadable;
    private DateTimeOffset nextCleaning;
    private bool hasStarted;

    // The time until which the current round of each loop has taken its deliveries.
    private readonly DateTimeOffset[] claims = new DateTimeOffset[2];

    /// <summary>Notes that lists have changed; their subscribers are told within a second.</summary>
    public void MarkChanged(PagesChanged changed)
    {
        var articles = changed.Tags.Count(tag => ArticleTag.TryGetId(tag, out _));
        foreach (var tag in changed.Tags.Except(changed.QuietTags ?? []))
            if (!ArticleTag.TryGetId(tag, out _))
                changedTags.AddOrUpdate(tag, Math.Max(1, articles), (_, count) => count + articles);
    }

    /// <summary>
    /// Calls <paramref name="confirm"/> once marked feeds are posted to their subscribers. Failing and slow ones are
    /// not awaited, because anyone can subscribe; their deliveries are stored by then.
    /// </summary>
    public async Task ConfirmAfterDeliveryAsync(
        IReadOnlyCollection<string> tags,
        Func<CancellationToken, Task> confirm,
        CancellationToken cancellation
    )
    {
        if (outsideHub.IsConfigured || (await store.ListByTagAsync(tags, cancellation)).Count > 0)
            awaitingDelivery.Enqueue(confirm);
        else
            await confirm(cancellation);
    }

    /// <summary>Runs one round for the fast subscribers, or for the others.</summary>
    public async Task RunAsync(bool isSlow, CancellationToken stopping)
    {
        try
        {
            if (!isSlow && !hasStarted)
            {
                await MarkAllAsync(stopping);
                hasStarted = true;
            }
            await (isSlow ? DeliverSlowAsync(stopping) : DeliverChangesAsync(stopping));
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            using var limit = new CancellationTokenSource(Interval);
            await store.ReleaseAsync(claims[isSlow ? 1 : 0], time.Now(), limit.Token);
        }
    }

    // Events that came just before the last stop may not have been noted. Subscribers whose feed is unchanged get
    // nothing.
    private async Task MarkAllAsync(CancellationToken cancellation) =>
        await AddFeedDeliveriesAsync(
            (await store.Subscribers.ScanAsync(cancellation)).Where(subscriber => subscriber.Topic is not null),
            _ => 1,
            cancellation
        );

    /// <summary>Queues the changes of feeds, and delivers all that is due to subscribers that answer fast.</summary>
    internal async Task DeliverChangesAsync(CancellationToken cancellation)
    {
        var confirmations = TakeAll(awaitingDelivery);
        isFeedUnreadable = false;
        var changes = changedTags
            .Keys.Select(tag => (Tag: tag, IsChanged: changedTags.TryRemove(tag, out var count), Count: count))
            .Where(change => change.IsChanged)
            .ToDictionary(change => change.Tag, change => change.Count);
        if (changes.Count > 0)
        {
            await AddFeedDeliveriesAsync(
                await store.ListByTagAsync(changes.Keys, cancellation),
                subscriber => changes[subscriber.Tag!],
                cancellation
            );
            outsideHub.MarkChanged(changes.Keys);
        }
        await DeliverDueAsync(isSlow: false, cancellation);
        foreach (var confirm in isFeedUnreadable ? [] : confirmations)
            if (outsideHub.IsConfigured)
                awaitingPing.Enqueue(confirm);
            else
                await confirm(cancellation);
        if (time.Now() >= nextCleaning)
            await CleanAsync(cancellation);
    }

    /// <summary>Delivers all that is due to subscribers that failed or were slow last time.</summary>
    internal async Task DeliverSlowAsync(CancellationToken cancellation)
    {
        var confirmations = TakeAll(awaitingPing);
        if (await outsideHub.PingIfDueAsync(cancellation))
            await Task.WhenAll(confirmations.Select(confirm => confirm(cancellation)));
        await DeliverDueAsync(isSlow: true, cancellation);
    }

    private static List<T> TakeAll<T>(ConcurrentQueue<T> queue)
    {
        var taken = new List<T>();
        while (queue.TryDequeue(out var item))
            taken.Add(item);
        return taken;
    }

    private async Task DeliverDueAsync(bool isSlow, CancellationToken cancellation)
    {
        if (!await watch.MayBeDueAsync(cancellation))
            return;

        IReadOnlyList<Delivery> due;
        do
        {
            var until = claims[isSlow ? 1 : 0] = time.Now() + ClaimTime;
            due = await store.TakeDueAsync(isSlow, time.Now(), until, MaxDue, cancellation);
            // Subscribers of one feed share its pages.
            var pages = new ConcurrentDictionary<(string, int), Lazy<Task<FeedSnapshot?>>>();
            await Parallel.ForEachAsync(
                due.GroupBy(delivery => (delivery.SubscriberId, MessageSubject.Find(delivery)?.Prefix ?? delivery.Id)),
                new ParallelOptions { MaxDegreeOfParallelism = DeliveriesAtOnce, CancellationToken = cancellation },
                async (versions, stopping) =>
                {
                    var end = time.Now() + Interval;
                    foreach (var delivery in versions.OrderBy(MessageSubject.GetVersion))
                        if (!await KeepClaimAsync(delivery, until, stopping))
                            continue;
                        else if (time.Now() <= end)
                            await DeliverAsync(delivery, pages, stopping);
                        else
                            // Many versions to a slow webhook would hold up the others.
                            await store.Deliveries.ChangeAsync(
                                delivery.Id,
                                stored => stored with { Due = time.Now(), IsSlow = true },
                                stopping
                            );
                }
            );
        } while (due.Count == MaxDue);
    }

    // False if the delivery has waited so long in this round that another process has taken it.
    private async Task<bool> KeepClaimAsync(Delivery delivery, DateTimeOffset until, CancellationToken cancellation)
    {
        if (time.Now() + DeliverySender.TimeLimit < until)
            return true;
        var renewed = time.Now() + ClaimTime;
        var stored = await store.Deliveries.ChangeAsync(
            delivery.Id,
            known => known.Due == until ? known with { Due = renewed } : known,
            cancellation
        );
        return stored?.Due == renewed;
    }

    private Task AddFeedDeliveriesAsync(
        IEnumerable<Subscriber> subscribers,
        Func<Subscriber, int> getChanges,
        CancellationToken cancellation
    ) =>
        store.AddDeliveriesAsync(
            [
                .. subscribers.Select(subscriber => new Delivery
                {
                    Id = subscriber.Id,
                    SubscriberId = subscriber.Id,
                    Created = time.Now(),
                    Due = time.Now(),
                    Changes = getChanges(subscriber),
                }),
            ],
            cancellation
        );

    private async Task DeliverAsync(
        Delivery delivery,
        ConcurrentDictionary<(string, int), Lazy<Task<FeedSnapshot?>>> pages,
        CancellationToken cancellation
    )
    {
        if (
            await store.Subscribers.FindAsync(delivery.SubscriberId, cancellation) is not { IsPaused: false } subscriber
        )
        {
            await store.Deliveries.ChangeAsync(delivery.Id, stored => stored with { Due = null }, cancellation);
            return;
        }
        if (subscriber.LeaseEnds < time.Now())
        {
            await store.RemoveAsync(subscriber.Id, cancellation);
            return;
        }
        if (!await order.TryBeginAsync(delivery, cancellation))
            return;
        DeliveryAttempt attempt;
        if (subscriber.Topic is null)
        {
            attempt = await sender.SendMessageAsync(subscriber, delivery, cancellation);
            bool? isFailing = attempt.IsAccepted ? null : true;
            if (isFailing != subscriber.IsFailing)
                await store.Subscribers.ChangeAsync(
                    subscriber.Id,
                    stored => stored with { IsFailing = isFailing },
                    cancellation
                );
        }
        else
        {
            FeedSnapshot? newest;
            try
            {
                (attempt, newest) = await SendFeedAsync(subscriber, delivery, ReadPageAsync, cancellation);
            }
            catch (HttpRequestException exception)
            {
                // Rendering does not answer, which is not the subscriber's fault.
                isFeedUnreadable = true;
                Log.Failed(logger, exception.Message);
                await store.Deliveries.ChangeAsync(
                    delivery.Id,
                    stored => stored with { Due = time.Now() + TimeSpan.FromSeconds(5) },
                    cancellation
                );
                return;
            }
            if (attempt.IsAccepted)
                await store.Subscribers.ChangeAsync(
                    subscriber.Id,
                    stored => stored with { Delivered = newest?.Hash ?? stored.Delivered },
                    cancellation
                );
        }
        var recorded = await store.Deliveries.ChangeAsync(
            delivery.Id,
            stored => DeliveryRetries.Record(stored, delivery, attempt, time.Now()),
            cancellation
        );
        if (recorded is null || !DeliveryRetries.IsGivenUp(recorded))
            return;
        Log.GivenUp(logger, new Uri(subscriber.Address).Host, attempt.Error);
        if (subscriber.Topic is not null)
            await store.RemoveAsync(subscriber.Id, cancellation);
        else if (attempt.IsGone)
            await store.Subscribers.ChangeAsync(subscriber.Id, stored => stored with { IsPaused = true }, cancellation);

        Task<FeedSnapshot?> ReadPageAsync(string path, int page) =>
            pages.GetOrAdd((path, page), _ => new(() => feeds.ReadAsync(path, page, cancellation))).Value;
    }

    // Older pages first, so that a subscriber that was away gets every article.
    private async Task<(DeliveryAttempt Attempt, FeedSnapshot? Newest)> SendFeedAsync(
        Subscriber subscriber,
        Delivery delivery,
        Func<string, int, Task<FeedSnapshot?>> readPage,
        CancellationToken cancellation
    )
    {
        var unchanged = new DeliveryAttempt(time.Now(), StatusCodes.Status204NoContent, null);
        var path = feeds.FindPath(subscriber.Topic);
        var newest = path is null ? null : await readPage(path, 1);
        if (newest is null || newest.Hash == subscriber.Delivered)
            return (unchanged, newest);
        var pages = Math.Min(MaxPages, (delivery.Changes - 1) / FeedClient.PageSize + 1);
        for (var page = pages; page > 1; page--)
            if (
                await readPage(path!, page) is { } older
                && await sender.SendFeedAsync(subscriber, older, cancellation) is { IsAccepted: false } failed
            )
                return (failed, newest);
        return (await sender.SendFeedAsync(subscriber, newest, cancellation), newest);
    }

    private async Task CleanAsync(CancellationToken cancellation)
    {
        nextCleaning = time.Now() + CleaningInterval;
        var subscribers = await store.Subscribers.ScanAsync(cancellation);
        // After a long stop, the catch-up needs the last messages before it, or it would send them again.
        var needed = subscribers.Min(subscriber => subscriber.CaughtUp) - CleaningInterval;
        var old = time.Now() - MaxMessageAge;
        await store.RemoveOldDeliveriesAsync(needed < old ? needed.Value : old, cancellation);
        foreach (var subscriber in subscribers)
            if (subscriber.LeaseEnds < time.Now())
                await store.RemoveAsync(subscriber.Id, cancellation);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not deliver to subscribers ({Reason}); trying again")]
        public static partial void Failed(ILogger logger, string reason);

        [LoggerMessage(Level = LogLevel.Information, Message = "Gave up a delivery to {Host}: {Reason}")]
        public static partial void GivenUp(ILogger logger, string host, string? reason);
    }
}
