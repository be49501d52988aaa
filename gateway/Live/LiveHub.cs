using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Threading.Channels;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Gateway.Live;

/// <summary>
/// Sends changes to open pages. One loop owns all state and runs one action at a time, so there are no locks. A
/// connection costs an entry per topic, and neither a thread nor a timer. Recent changes are kept, so that a page that
/// reconnects gets the ones it missed. If they do not reach back far enough, the page is told to check for changes
/// itself.
/// </summary>
internal sealed partial class LiveHub : BackgroundService
{
    /// <summary>
    /// Interval of the heartbeat, which keeps proxies from closing quiet connections and detects lost ones.
    /// </summary>
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(20);

    // More than an open page shows. Few enough to fit the send buffers, so that a new subscriber is not mistaken for
    // one that does not read.
    private const int MaxReplayedChanges = 20;
    private const int MaxReplayedBytes = 48 * 1024;

    // A page that was just opened may have been rendered this long ago. Its script ignores changes that it already
    // shows.
    private static readonly TimeSpan MaxAgeOfNewPages = TimeSpan.FromMinutes(1);

    // Covers the clock differences between Rendering's processes and the delivery time of events.
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(5);

    private static readonly byte[] HeartbeatMessage = ":\n\n"u8.ToArray();
    private static readonly byte[] RetryMessage = "retry: 5000\n\n"u8.ToArray();

    // Rendering adds a tag that begins like this to changes of articles of high urgency.
    private const string UrgentTag = "urgent";

    // Pages are closed in this many portions while the process drains, so that they do not all reconnect at once.
    private const int ClosingPortions = 20;

    // Time in milliseconds after which a closed page reconnects.
    private const int MinReconnectDelay = 200;
    private const int MaxReconnectDelay = 2_000;

    private static readonly JsonSerializerOptions EventJsonOptions = new(JsonDefaults.Options)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    private readonly Channel<Action> actions = Channel.CreateUnbounded<Action>(
        new UnboundedChannelOptions { SingleReader = true }
    );
    private readonly Dictionary<string, HashSet<LiveSubscriber>> subscribersByTopic = new(StringComparer.Ordinal);
    private readonly HashSet<LiveSubscriber> subscribers = [];
    private readonly LiveHistory history;
    private readonly ShutdownDrain drain;
    private readonly TimeProvider time;
    private readonly ILogger<LiveHub> logger;
    private long changeCount;

    public LiveHub(ShutdownDrain drain, TimeProvider time, ILogger<LiveHub> logger)
    {
        (this.drain, this.time, this.logger) = (drain, time, logger);
        history = new LiveHistory(time.GetUtcNow().ToUnixTimeMilliseconds());
    }

    /// <summary>
    /// Serves a subscriber until it disconnects or the process stops. False if the subscriber does not read its events.
    /// </summary>
    public async Task<bool> ServeSubscriberAsync(LiveSubscriber subscriber, CancellationToken disconnected)
    {
        if (!actions.Writer.TryWrite(() => Add(subscriber)))
            return true;
        // The loop must release the subscriber before the response ends, because the server reuses the parts of an
        // ended response.
        await using var registration = disconnected.UnsafeRegister(
            _ => actions.Writer.TryWrite(() => Remove(subscriber, isOrderly: true)),
            null
        );
        return await subscriber.Completion;
    }

    /// <summary>Queues changes for the subscribers of their topics.</summary>
    public void QueueChanges(PagesChanged changed) => actions.Writer.TryWrite(() => SendChanges(changed));

    /// <summary>Deletes the recent changes, because their withdrawals may be missed from now on.</summary>
    public void ClearHistory() =>
        actions.Writer.TryWrite(() => history.Clear(time.GetUtcNow().ToUnixTimeMilliseconds()));

    /// <summary>Tells every open page to check for changes itself, because events may have been missed.</summary>
    public void RequestResync() =>
        actions.Writer.TryWrite(() =>
        {
            history.Clear(time.GetUtcNow().ToUnixTimeMilliseconds());
            SendToAll(BuildSyncEvent());
        });

    /// <summary>Disconnects subscribers that use a mirror that is no longer served.</summary>
    public void DisconnectFormerMirrors(HostTable hosts) =>
        actions.Writer.TryWrite(() =>
        {
            foreach (
                var subscriber in subscribers
                    .Where(subscriber => subscriber.Mirror is { } mirror && hosts.GetKind(mirror) != HostKind.Mirror)
                    .ToList()
            )
                Remove(subscriber, isOrderly: true);
        });

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        // Stops with the process, not with this service: the server stops earlier and waits for every open response.
        await using var stopRegistration = drain.Started.UnsafeRegister(
            static hub => _ = ((LiveHub)hub!).CloseSubscribersAsync(),
            this
        );
        await using var heartbeatTimer = time.CreateTimer(
            _ => actions.Writer.TryWrite(() => SendToAll(HeartbeatMessage)),
            null,
            Heartbeat,
            Heartbeat
        );
        await foreach (var action in actions.Reader.ReadAllAsync(CancellationToken.None))
        {
            try
            {
                action();
            }
            catch (Exception exception)
            {
                Log.Failed(logger, exception);
            }
        }
        ClosePortion(1);
    }

    // Load balancers need the first half of the drain to send new connections elsewhere. The second half spreads the
    // reconnects.
    private async Task CloseSubscribersAsync()
    {
        if (drain.Duration > TimeSpan.Zero)
        {
            await Task.Delay(drain.Duration / 2, time);
            for (var portions = ClosingPortions; portions > 0; portions--)
            {
                var remaining = portions;
                actions.Writer.TryWrite(() => ClosePortion(remaining));
                await Task.Delay(drain.Duration / 2 / ClosingPortions, time);
            }
        }
        actions.Writer.TryComplete();
    }

    private void ClosePortion(int remainingPortions)
    {
        foreach (var subscriber in subscribers.Take((subscribers.Count - 1) / remainingPortions + 1).ToList())
        {
            var delay = Random.Shared.Next(MinReconnectDelay, MaxReconnectDelay);
            subscriber.TrySend(Encoding.ASCII.GetBytes($"retry: {delay}\n\n"));
            Remove(subscriber, isOrderly: true);
        }
    }

    private void Add(LiveSubscriber subscriber)
    {
        subscribers.Add(subscriber);
        SiteMetrics.OpenPages.Add(1);
        foreach (var topic in subscriber.Topics)
        {
            if (!subscribersByTopic.TryGetValue(topic, out var topicSubscribers))
                subscribersByTopic[topic] = topicSubscribers = [];
            topicSubscribers.Add(subscriber);
        }
        var oldestMissed =
            (
                subscriber.LastEventId
                ?? time.GetUtcNow().ToUnixTimeMilliseconds() - (long)MaxAgeOfNewPages.TotalMilliseconds
            ) - (long)ClockTolerance.TotalMilliseconds;
        var missed = history
            .Events.Where(change =>
                change.ChangedAt >= oldestMissed && change.Topics.Any(tag => subscriber.Topics.Contains(tag))
            )
            .Select(change => change.Bytes)
            .ToList();
        var replayed = TakeLast(missed);
        var sync =
            subscriber.LastEventId < history.CompleteSince || replayed.Count < missed.Count ? BuildSyncEvent() : [];
        Send(subscriber, [.. RetryMessage, .. sync, .. replayed.SelectMany(bytes => bytes)]);
    }

    private static List<byte[]> TakeLast(List<byte[]> events)
    {
        var (first, length) = (events.Count, 0);
        while (
            first > 0
            && events.Count - first < MaxReplayedChanges
            && (length += events[first - 1].Length) <= MaxReplayedBytes
        )
            first--;
        return events[first..];
    }

    private void Remove(LiveSubscriber subscriber, bool isOrderly)
    {
        if (!subscribers.Remove(subscriber))
            return;
        SiteMetrics.OpenPages.Add(-1);
        foreach (var topic in subscriber.Topics)
            if (
                subscribersByTopic.TryGetValue(topic, out var topicSubscribers)
                && topicSubscribers.Remove(subscriber)
                && topicSubscribers.Count == 0
            )
                subscribersByTopic.Remove(topic);
        subscriber.Complete(isOrderly);
    }

    private void SendChanges(PagesChanged changed)
    {
        var changedAt = changed.ChangedAt.ToUnixTimeMilliseconds();
        history.RecordWithdrawals(changed);
        foreach (var change in changed.Changes)
        {
            var isWithdrawn = change.Kind == PageChangeKind.Withdrawn;
            var shown = isWithdrawn ? change with { Headline = "", Note = null } : change;
            var bytes = BuildChangeEvent(changedAt, shown);
            // The path spells the headline, so only pages that are connected now get it.
            var replayed = isWithdrawn
                ? BuildChangeEvent(changedAt, shown with { Path = "/articles/" + change.ArticleId })
                : bytes;
            SendChange(new(changedAt, change.ArticleId, null, change.Version, change.Tags, replayed), bytes);
        }
        foreach (var post in changed.Posts)
        {
            var bytes = BuildPostEvent(changedAt, post);
            SendChange(
                new(changedAt, post.ArticleId, post.PostId, post.Revision, [ArticleTag.FromId(post.ArticleId)], bytes),
                bytes
            );
        }
    }

    private void SendChange(LiveEvent change, byte[] bytes)
    {
        if (!history.TryAdd(change))
            return;
        changeCount++;
        foreach (var topic in change.Topics)
            if (subscribersByTopic.TryGetValue(topic, out var topicSubscribers))
                // Iterates over a copy, because a failed send removes the subscriber.
                foreach (
                    var subscriber in topicSubscribers
                        .ToArray()
                        .Where(subscriber => subscriber.LastChangeNumber != changeCount)
                )
                {
                    subscriber.LastChangeNumber = changeCount;
                    Send(subscriber, bytes);
                }
    }

    private void SendToAll(byte[] bytes)
    {
        foreach (var subscriber in subscribers.ToArray())
            Send(subscriber, bytes);
    }

    private void Send(LiveSubscriber subscriber, byte[] bytes)
    {
        if (!subscriber.TrySend(bytes))
            Remove(subscriber, isOrderly: false);
    }

    private byte[] BuildSyncEvent() =>
        Encoding.UTF8.GetBytes($"id: {time.GetUtcNow().ToUnixTimeMilliseconds()}\nevent: sync\ndata:\n\n");

    // Format of section 9.2.5 of the HTML standard. The JSON contains no line breaks.
    private static byte[] BuildChangeEvent(long changedAt, PageChange change)
    {
        var message = new Message(
            change.ArticleId,
            change.Version,
            change.Kind,
            change.Headline,
            change.Path,
            change.Language,
            change.Tags.Any(tag => tag.StartsWith(UrgentTag, StringComparison.Ordinal)) ? true : null,
            change.Note
        );
        var json = JsonSerializer.Serialize(message, EventJsonOptions);
        return Encoding.UTF8.GetBytes($"id: {changedAt}\ndata: {json}\n\n");
    }

    private static byte[] BuildPostEvent(long changedAt, PostChange change)
    {
        var json = JsonSerializer.Serialize(
            new PostMessage(change.PostId, change.Revision, change.Html),
            EventJsonOptions
        );
        return Encoding.UTF8.GetBytes($"id: {changedAt}\nevent: post\ndata: {json}\n\n");
    }

    private sealed record PostMessage(string Post, int Revision, string? Html);

    private sealed record Message(
        string Id,
        int Version,
        PageChangeKind Kind,
        string Headline,
        string Path,
        string Language,
        bool? Urgent,
        string? Note
    );

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "Sending live updates to open pages failed")]
        public static partial void Failed(ILogger logger, Exception exception);
    }
}
