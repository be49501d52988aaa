using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Polls sources when they are due. The number of polls at the same time is limited, in all and for each host, so a
/// source that hangs or a host with many sources does not delay the others. Of hosts with large or slow documents, only
/// a few are polled at a time.
/// </summary>
internal sealed partial class PollWorker(
    ISourceStore sources,
    FeedPoller feed,
    ReadingQueue queue,
    HostThrottle hosts,
    IOptions<IngestionOptions> options,
    TimeProvider time,
    ILogger<PollWorker> logger
) : Job(new("source-polls", CheckInterval) { IsPolling = true }), IDisposable
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(5);

    // Longer than any poll can take. If the process dies during a poll, another process polls the source after this
    // time.
    private static readonly TimeSpan ClaimTime = TimeSpan.FromMinutes(5);

    private readonly SemaphoreSlim slots = new(options.Value.PollsAtOnce);
    private readonly ConcurrentDictionary<Task, bool> running = new();

    // Each of these polls may need memory for a document of many megabytes.
    private readonly int maxSlow = Math.Max(1, options.Value.PollsAtOnce / 16);
    private int slowCount;
    private int idleRuns;

    /// <summary>The running polls.</summary>
    public int Running => options.Value.PollsAtOnce - slots.CurrentCount;

    protected override bool HasWork => !running.IsEmpty;

    public override async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            // Only this loop takes slots, so one that it has seen free stays free.
            await slots.WaitAsync(stopping);
            slots.Release();
            if (await NextDueAsync(stopping) is not { } source)
                break;
            idleRuns = 0;
            await slots.WaitAsync(stopping);
            Start(source, stopping);
        }

        // A source that is added or changed wakes the job.
        idleRuns = HasWork ? 0 : idleRuns + 1;
        NextPause = Backoff.GetPause(idleRuns, CheckInterval, IdleInterval);
    }

    public override Task ReleaseAsync(CancellationToken cancellation) => Task.WhenAll(running.Keys);

    private async Task<FeedSource?> NextDueAsync(CancellationToken stopping)
    {
        var busy = hosts.ListBusy();
        if (slowCount >= maxSlow)
            busy = [.. busy.Union(queue.SlowHosts())];
        while (await sources.ClaimDueAsync(time.Now(), time.Now() + ClaimTime, busy, stopping) is { } source)
        {
            if (hosts.FindPauseEnd(new Uri(source.Address)) is not { } pauseEnd)
                return source;
            await sources.SetStateAsync(source.Id, source.State with { NextPoll = pauseEnd }, stopping);
        }
        return null;
    }

    private void Start(FeedSource source, CancellationToken stopping)
    {
        var host = source.Host ?? new Uri(source.Address).Host;
        hosts.BeginRequest(host);
        // Must be counted before the next source is chosen.
        var isSlow = queue.IsSlow(host);
        Interlocked.Add(ref slowCount, isSlow ? 1 : 0);
        var poll = Task.Run(() => PollAsync(source, host, isSlow, stopping), CancellationToken.None);
        running.TryAdd(poll, true);
        _ = poll.ContinueWith(
            done => running.TryRemove(done, out _),
            CancellationToken.None,
            TaskContinuationOptions.None,
            TaskScheduler.Default
        );
    }

    private async Task PollAsync(FeedSource source, string host, bool isSlow, CancellationToken stopping)
    {
        try
        {
            await feed.PollOrPostponeAsync(source, stopping);
        }
        catch (DiskFullException)
        {
            // Its kills were taken. The rest comes again when the claim ends, and the disk has a warning of its own.
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            // The source stays claimed, so it is polled again in some minutes.
            Log.NotPolled(logger, source.Name, exception);
        }
        catch (Exception)
        {
            // The process stops. If the claim cannot be given back, it ends by itself.
            await ReleaseClaimAsync(source).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            Interlocked.Add(ref slowCount, isSlow ? -1 : 0);
            slots.Release();
            if (hosts.EndRequest(host))
                Wake();
        }
    }

    private async Task ReleaseClaimAsync(FeedSource claimed)
    {
        using var timeout = new CancellationTokenSource(CheckInterval, time);
        var current = await sources.FindAsync(claimed.Id, timeout.Token);
        // The stop may have ended only the wait for a write, so the poll's result can be stored already.
        if (current is null || current.State.LastPoll != claimed.State.LastPoll)
            return;

        await sources.SetStateAsync(claimed.Id, current.State with { NextPoll = time.Now() }, timeout.Token);
    }

    public void Dispose() => slots.Dispose();

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Source {Name} could not be polled; it is tried again in a few minutes"
        )]
        public static partial void NotPolled(ILogger logger, string name, Exception exception);
    }
}
