using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using MassTransit;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Evicts pages from all gateways, now or at a time. Each Rendering process does so when it shows a change itself, so
/// the last eviction follows the last outdated page.
/// </summary>
internal sealed partial class PageEvictor(IBus bus, TimeProvider time, ILogger<PageEvictor> logger)
    : IBackgroundJob,
        IDisposable
{
    // A timer does not follow a change of the clock, and cannot wait for years.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    private readonly Lock gate = new();
    private readonly Dictionary<string, (List<DateTimeOffset> Times, IReadOnlyList<string> Tags)> plans = [];
    private readonly HashSet<string> dueTags = [];
    private DateTimeOffset next = DateTimeOffset.MaxValue;
    private ITimer? timer;
    private int running;

    public bool IsIdle => Volatile.Read(ref running) == 0;

    public Task EvictAsync(IEnumerable<string> tags, CancellationToken cancellation) =>
        tags.Distinct().ToList() is { Count: > 0 } distinct
            ? bus.PublishCancellableAsync(new PagesChanged { Tags = distinct, ChangedAt = time.Now() }, cancellation)
            : Task.CompletedTask;

    /// <summary>Evicts the tags at each of the times that lie ahead. Replaces the earlier plan of this key.</summary>
    public void Schedule(string key, IEnumerable<DateTimeOffset> times, IReadOnlyList<string> tags)
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            List<DateTimeOffset> ahead = [.. times.Where(at => at > now)];
            if (ahead.Count == 0)
                plans.Remove(key);
            else
            {
                plans[key] = (ahead, tags);
                WakeBy(ahead.Min());
            }
        }
    }

    public void Dispose() => timer?.Dispose();

    private void WakeBy(DateTimeOffset at)
    {
        var now = time.GetUtcNow();
        if (at >= next)
            return;
        next = at < now + MaxWait ? at : now + MaxWait;
        timer ??= time.CreateTimer(_ => _ = EvictDueAsync(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        timer.Change(next > now ? next - now : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
    }

    private async Task EvictDueAsync()
    {
        Interlocked.Increment(ref running);
        List<string> tags;
        lock (gate)
        {
            var now = time.GetUtcNow();
            foreach (var (key, plan) in plans)
            {
                if (plan.Times.RemoveAll(at => at <= now) > 0)
                    dueTags.UnionWith(plan.Tags);
                if (plan.Times.Count == 0)
                    plans.Remove(key);
            }
            tags = [.. dueTags];
            dueTags.Clear();
            next = DateTimeOffset.MaxValue;
            if (plans.Count > 0)
                WakeBy(plans.Values.Min(plan => plan.Times.Min()));
        }
        try
        {
            using var timeout = new CancellationTokenSource(RetryDelay, time);
            await EvictAsync(tags, timeout.Token);
        }
        catch (Exception exception)
        {
            Log.Failed(logger, tags.Count, exception);
            lock (gate)
            {
                dueTags.UnionWith(tags);
                WakeBy(time.GetUtcNow() + RetryDelay);
            }
        }
        Interlocked.Decrement(ref running);
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not evict the pages of {Count} tags at their time; retrying"
        )]
        public static partial void Failed(ILogger logger, int count, Exception exception);
    }
}
