using System.Collections.Concurrent;
using System.Diagnostics;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Publishes acceptances, and knows which of them Storage has not confirmed yet and when to send each again.
/// </summary>
internal sealed partial class AcceptanceSender(IAcceptanceStore store, IBus bus, TimeProvider time, ILogger logger)
{
    // Enough to keep the other services busy, and so few that all are confirmed long before they would be sent again.
    private const int MaxUnanswered = 2_000;
    private const int ChecksPerStoreQuery = 25;
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan SendTimeout = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<Guid, SendAttempt> unanswered = new();

    /// <summary>Notes that Storage has confirmed acceptances, so that others can be sent.</summary>
    public void MarkAnswered(IEnumerable<Guid> receipts)
    {
        foreach (var receipt in receipts)
            unanswered.TryRemove(receipt, out _);
    }

    /// <summary>Makes all acceptances due again.</summary>
    public void ForgetAll() => unanswered.Clear();

    /// <summary>Whether an acceptance was sent and is not confirmed.</summary>
    public bool IsUnanswered(Guid id) => unanswered.ContainsKey(id);

    /// <summary>Time at which an unconfirmed acceptance is sent again; null for others.</summary>
    public DateTimeOffset? GetNextAttempt(Guid id) => unanswered.GetValueOrDefault(id)?.Next;

    /// <summary>Removes the acceptances whose confirmation another process of Ingestion has received.</summary>
    public async Task ForgetAnsweredAsync(CancellationToken stopping)
    {
        var sent = unanswered.Keys.ToList();
        var waiting = await store.FilterWaitingAsync(sent, stopping);
        MarkAnswered(sent.Where(id => !waiting.Contains(id)));
    }

    /// <summary>
    /// Sends acceptances together. Waits while too many are unconfirmed. A failure is logged, and they are due again.
    /// </summary>
    public async Task SendAsync(IReadOnlyList<Acceptance> acceptances, CancellationToken stopping)
    {
        for (var checks = 1; unanswered.Count >= MaxUnanswered; checks++)
        {
            await Task.Delay(CheckInterval, time, stopping);
            if (checks % ChecksPerStoreQuery == 0)
                await ForgetAnsweredAsync(stopping);
        }
        if (acceptances.Count == 1)
            await SendAsync(acceptances[0], stopping);
        else
            await SendAsync(
                acceptances,
                cancellation =>
                    Task.WhenAll(
                        bus.PublishEventsAsync(
                            [.. acceptances.Where(acceptance => acceptance.Order is null).Select(one => one.ToEvent())],
                            received => received.Article.Body.Length,
                            cancellation
                        ),
                        bus.PublishEventsAsync(
                            [.. acceptances.Select(acceptance => acceptance.Order).OfType<ArticleOrdered>()],
                            null,
                            cancellation
                        )
                    ),
                stopping
            );
    }

    /// <summary>Sends one acceptance at once.</summary>
    public async ValueTask SendAsync(Acceptance acceptance, CancellationToken stopping)
    {
        using var span = Telemetry.Source.StartActivity(
            "send accepted article",
            ActivityKind.Internal,
            acceptance.TraceParent
        );
        await SendAsync(
            [acceptance],
            cancellation =>
                acceptance.Order is { } order
                    ? bus.PublishCancellableAsync(order, cancellation)
                    : bus.PublishCancellableAsync(acceptance.ToEvent(), cancellation),
            stopping
        );
    }

    private async Task SendAsync(
        IReadOnlyList<Acceptance> acceptances,
        Func<CancellationToken, Task> publish,
        CancellationToken stopping
    )
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        timeout.CancelAfter(SendTimeout);
        var before = acceptances.ToDictionary(
            acceptance => acceptance.Id,
            acceptance => unanswered.GetValueOrDefault(acceptance.Id)
        );
        // Noted before sending, because the confirmation can arrive before the call returns.
        foreach (var (id, sending) in before)
        {
            var pause = sending is null
                ? FirstPause
                : TimeSpan.FromTicks(Math.Min(sending.Pause.Ticks * 2, MaxPause.Ticks));
            unanswered[id] = new SendAttempt(time.Now() + pause, pause);
        }
        try
        {
            await publish(timeout.Token);
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            // The sweep tries again. BusConnectionMonitor has already logged that the broker is missing.
            foreach (var (id, sending) in before)
                if (sending is null)
                    unanswered.TryRemove(id, out _);
                else
                    unanswered[id] = sending;
            Log.NotSent(logger, acceptances.Count, acceptances[0].ArticleId, exception);
        }
    }

    private sealed record SendAttempt(DateTimeOffset Next, TimeSpan Pause);

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Debug,
            Message = "Could not send {Count} articles to Storage, {Id} first; they are sent again"
        )]
        public static partial void NotSent(ILogger logger, int count, string id, Exception exception);
    }
}
