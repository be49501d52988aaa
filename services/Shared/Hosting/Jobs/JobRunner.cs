using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Logging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Hosting.Senders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Jobs;

/// <summary>
/// Repeats every job of the process in a loop of its own. Jobs begin when the process listens, and end before its
/// server and its bus do, so that they can give their work back.
/// </summary>
internal sealed partial class JobRunner(
    IEnumerable<Job> jobs,
    IServiceProvider services,
    TimeProvider time,
    ILogger<JobRunner> logger,
    SendingHold? hold = null
) : IHostedLifecycleService, IDisposable
{
    private const int MaxErrorLength = 300;
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan HoldPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ReleaseLimit = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<Job, JobStatus> statuses = new(
        jobs.Where(job => job.Schedule.IsEnabled)
            .Select(job => KeyValuePair.Create(job, new JobStatus(job.Schedule.Name)))
    );
    private readonly CancellationTokenSource stopping = new();
    private readonly ConcurrentDictionary<Job, bool> warned = new();
    private Task loops = Task.CompletedTask;

    /// <summary>The last run of each job, by name.</summary>
    public IReadOnlyList<JobStatus> ListStatuses() =>
        [
            .. statuses
                .Select(job => job.Value with { LagSeconds = (int?)job.Key.Lag?.TotalSeconds })
                .OrderBy(job => job.Name, StringComparer.Ordinal),
        ];

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        foreach (var job in statuses.Keys)
            job.Timer = new(time);
        var token = stopping.Token;
        loops = Task.WhenAll(
            statuses.Keys.Select(job => Task.Run(() => RepeatAsync(job, token), CancellationToken.None))
        );
        return Task.CompletedTask;
    }

    // A job that does not end must not keep the server from finishing its requests.
    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        await stopping.CancelAsync();
        await loops.WaitAsync(ReleaseLimit, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await stopping.CancelAsync();
        await loops.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => stopping.Cancel();

    private async Task RepeatAsync(Job job, CancellationToken token)
    {
        for (var pause = job.Schedule.FirstPause; !token.IsCancellationRequested; )
        {
            if (pause > TimeSpan.Zero)
                await job.Timer!.WaitAsync(pause, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!token.IsCancellationRequested)
                pause = await RunAsync(job, token);
        }
        using var limit = new CancellationTokenSource(ReleaseLimit);
        try
        {
            if (job.Schedule.RunsAtStop)
                await job.RunAsync(limit.Token);
            await job.ReleaseAsync(limit.Token);
        }
        catch (Exception exception)
        {
            Log.NotReleased(logger, job.Schedule.Name, exception);
        }
    }

    // Returns the pause before the next run.
    private async Task<TimeSpan> RunAsync(Job job, CancellationToken token)
    {
        if (hold?.Stops(job.Schedule.Name) == true)
            return HoldPause;

        var (started, interval) = (time.GetTimestamp(), job.Schedule.Interval);
        try
        {
            using var untraced = job.Schedule.IsMonitor || job.Schedule.IsRoutine ? Telemetry.SuppressTraces() : null;
            job.NextPause = null;
            if (await TryRunAsync(job, token))
                Record(job, failure: null);
            var rest = interval - time.GetElapsedTime(started);
            return job.NextPause ?? (rest > TimeSpan.Zero ? rest : TimeSpan.Zero);
        }
        catch (Exception exception)
        {
            if (token.IsCancellationRequested)
                return TimeSpan.Zero;
            var failures = exception is OverrunException ? statuses[job].Failures : Record(job, exception);
            return Backoff.AddJitter(Backoff.GetPause(failures, FirstRetry, interval));
        }
    }

    // False if another process has the lease. A SQLite file has one process, so its service needs none.
    private async Task<bool> TryRunAsync(Job job, CancellationToken token)
    {
        if (!await job.MayBeDueAsync(token))
            return true;
        if (job.Schedule.ExclusiveIn is { } service && services.GetKeyedService<ExclusiveRun>(service) is { } exclusive)
            return await exclusive(job.Schedule.Name, held => RunInTimeAsync(job, held), token);
        await RunInTimeAsync(job, token);
        return true;
    }

    private async Task RunInTimeAsync(Job job, CancellationToken token)
    {
        if (job.Schedule.Timeout is not { } limit)
        {
            await job.RunAsync(token);
            return;
        }
        using var timeout = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, token);
        var run = job.RunAsync(either.Token);
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stopping.Token);
        await run.WaitAsync(patience.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!timeout.IsCancellationRequested)
        {
            await run.WaitAsync(stopping.Token);
            return;
        }

        // This may run before the link from the timer to the job's token does.
        await either.CancelAsync();
        // The failure shows at once. The lease and the next run wait until this one has really ended.
        var overrun = new OverrunException(limit);
        Record(job, overrun);
        await run.WaitAsync(stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        throw overrun;
    }

    // An error that lasts is logged once. Returns the number of failures in a row.
    private int Record(Job job, Exception? failure)
    {
        var message = failure?.Message.ReplaceLineEndings(" ");
        var error = message?[..Math.Min(message.Length, MaxErrorLength)];
        var (last, now) = (statuses[job], time.Now());
        var status = statuses[job] = new(last.Name, now, error is null ? 0 : last.Failures + 1, error);
        var name = new KeyValuePair<string, object?>("job.name", status.Name);
        SiteMetrics.JobLastRun.Record(now.ToUnixTimeMilliseconds() / 1_000d, name);
        SiteMetrics.JobFailures.Record(status.Failures, name);
        if (failure is not null && error != last.Error)
            LogFailure(job, failure);
        else if (failure is null && warned.TryRemove(job, out _))
            Log.Recovered(logger, status.Name, last.Failures);
        return status.Failures;
    }

    private void LogFailure(Job job, Exception failure)
    {
        if (job.Schedule.IsMonitor && OutageCause.IsOutage(failure, services))
        {
            Log.Failed(logger, LogLevel.Debug, job.Schedule.Name, failure);
            return;
        }
        // The beginning and the end of a known outage are logged once for all jobs.
        if (services.GetService<OutageLog>()?.Absorbs(LogLevel.Warning, failure.Message, failure) == true)
            return;

        warned[job] = true;
        Log.Failed(logger, LogLevel.Warning, job.Schedule.Name, failure);
    }

    private sealed class OverrunException(TimeSpan limit) : TimeoutException($"A run took more than {limit}.");

    private static partial class Log
    {
        [LoggerMessage(Message = "The job {Job} failed; trying again")]
        public static partial void Failed(ILogger logger, LogLevel level, string job, Exception exception);

        [LoggerMessage(Level = LogLevel.Information, Message = "The job {Job} works again after {Failures} failures")]
        public static partial void Recovered(ILogger logger, string job, int failures);

        [LoggerMessage(Level = LogLevel.Warning, Message = "The job {Job} could not finish at the stop")]
        public static partial void NotReleased(ILogger logger, string job, Exception exception);
    }
}
