using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Followers;

/// <summary>
/// Keeps data that a service derives from Storage complete even if events are lost. It reads Storage's export (<c>GET
/// /articles/export?since=</c>, one JSON object a line, Storage's clock in the header <c>As-Of</c>): all of it if the
/// service has no data yet, else the changes since the last complete run. It runs at the start, when the bus is back,
/// every three seconds while the bus is away, and every ten minutes. Events keep coming during a run; versions make the
/// two safe together. A read of everything saves its progress, and resumes after a failure or a restart.
/// </summary>
/// <typeparam name="T">A line of the export.</typeparam>
public abstract partial class ExportSync<T>(
    IHttpClientFactory clients,
    BusConnectionMonitor bus,
    TimeProvider time,
    ILogger logger
) : BackgroundService, IBackgroundJob
{
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan IntervalWhileCutOff = TimeSpan.FromSeconds(3);

    // Larger than any clock difference among Storage's processes.
    private static readonly TimeSpan Overlap = TimeSpan.FromMinutes(2);

    // A checkpoint in the future says nothing about the time since the clock was corrected.
    private static readonly TimeSpan OverlapAfterJump = TimeSpan.FromDays(7);

    private readonly JobTimer timer = new(time);
    private readonly CutOffTimer cutOff = new(time);
    private long syncedAt = time.GetTimestamp();
    private bool hasCheckpoint;
    private string? progressInMemory;

    // Set when the service has lost its data, so that no progress from before counts.
    private volatile bool isProgressVoid;

    // The latest request of an operator, and the latest that a complete run has answered.
    private volatile RebuildRequested? requested;
    private RebuildRequested? answered;

    /// <summary>The progress of the latest rebuild that an operator has asked for, or null.</summary>
    public RebuildProgress? Rebuild { get; private set; }

    /// <summary>The reason why the service's data is not complete yet, or null. For its readiness check.</summary>
    public string? NotReadyReason { get; private set; } = "waiting for Storage's export";

    /// <summary>Whether the first attempt to read what has changed while the process was down has not ended.</summary>
    public bool IsCatchingUp { get; private set; } = true;

    /// <summary>Whether the broker has long been away, and the last complete run began more than a time ago.</summary>
    public bool IsCutOff(TimeSpan maxLag) =>
        cutOff.IsExpired && time.GetElapsedTime(Volatile.Read(ref syncedAt)) > maxLag;

    /// <summary>Starts a run now instead of at the next interval, because the service has lost its data.</summary>
    /// <param name="missing">The reason to report until the run is complete.</param>
    protected void RequestSync(string missing)
    {
        NotReadyReason = missing;
        isProgressVoid = true;
        timer.Wake();
    }

    /// <summary>
    /// Starts a run that writes all articles again, because an operator suspects that some are missing or wrong. The
    /// service keeps answering from its data meanwhile.
    /// </summary>
    public void RequestRebuild(RebuildRequested request)
    {
        Rebuild = new(request);
        requested = request;
        timer.Wake();
    }

    /// <summary>
    /// Returns when the last complete run began, by Storage's clock. Null if there was none, or if its data is lost.
    /// </summary>
    protected abstract Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation);

    /// <summary>
    /// Stores a batch and ignores versions that are already there. If <paramref name="rebuilding"/>, it also writes
    /// those again, but never over a newer one, and no receipts are expected.
    /// </summary>
    protected abstract Task ApplyBatchAsync(IReadOnlyList<T> batch, bool rebuilding, CancellationToken cancellation);

    /// <summary>Saves that a run was complete.</summary>
    protected abstract Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation);

    /// <summary>
    /// Announces a read of everything, before its first batch. An attempt that resumes one has <paramref
    /// name="isResumed"/>. Changes may be read between two attempts.
    /// </summary>
    protected virtual Task BeginFullReadAsync(bool isResumed, CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Saves that a read of everything was complete.</summary>
    protected virtual Task CompleteFullReadAsync(DateTimeOffset asOf, CancellationToken cancellation) =>
        SaveCheckpointAsync(asOf, cancellation);

    /// <summary>Returns the text that <see cref="SaveProgressAsync"/> saved last, or null.</summary>
    protected virtual Task<string?> GetProgressAsync(CancellationToken cancellation) =>
        Task.FromResult(progressInMemory);

    /// <summary>
    /// Saves the progress of a read of everything; null deletes it. It must be stored with the data, so that it is lost
    /// with them and is never more durable than the batches before it. By default it is kept in memory only.
    /// </summary>
    protected virtual Task SaveProgressAsync(string? progress, CancellationToken cancellation)
    {
        progressInMemory = progress;
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public bool IsIdle => timer.IsWaiting;

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        using var untraced = Telemetry.SuppressTraces();
        bus.Restored += timer.Wake;
        bus.Restored += cutOff.OnBusRestored;
        bus.Lost += timer.Wake;
        bus.Lost += cutOff.OnBusLost;
        if (bus.IsConnected)
            cutOff.OnBusRestored();
        try
        {
            var failures = 0;
            while (true)
            {
                try
                {
                    var startedAt = time.GetTimestamp();
                    await SyncOnceAsync(stopping);
                    Volatile.Write(ref syncedAt, startedAt);
                    NotReadyReason = null;
                    failures = 0;
                    await timer.WaitAsync(bus.IsConnected ? Interval : IntervalWhileCutOff, stopping);
                }
                catch (Exception exception) when (!stopping.IsCancellationRequested)
                {
                    IsCatchingUp = false;
                    // Data from an earlier run is served while Storage is away.
                    if (hasCheckpoint)
                        NotReadyReason = null;
                    if (Rebuild is { IsDone: false } unfinished)
                        Rebuild = unfinished with { Error = exception.Message };
                    if (++failures <= 2)
                        Log.Failed(logger, exception);
                    await Task.Delay(
                        Backoff.GetPause(failures, TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(10)),
                        time,
                        stopping
                    );
                }
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
        finally
        {
            bus.Restored -= timer.Wake;
            bus.Lost -= timer.Wake;
        }
    }

    private async Task SyncOnceAsync(CancellationToken stopping)
    {
        var checkpoint = await GetCheckpointAsync(stopping);
        hasCheckpoint = checkpoint is not null;
        IsCatchingUp &= hasCheckpoint;
        // Without a checkpoint the service does not answer from its data, so it is not ready, even if events have
        // brought the first articles.
        if (checkpoint is null && NotReadyReason is null)
            NotReadyReason = "rebuilding from Storage's export";
        var progress = await FindFullReadAsync(stopping);
        // After a restart, a service with data is ready before it goes on with a rebuild.
        if (checkpoint is { } since && (progress is null || NotReadyReason is not null))
        {
            await ReadChangesAsync(since, stopping);
            IsCatchingUp = false;
            NotReadyReason = null;
        }
        if (progress is null)
            return;
        var (asOf, done) = await ReadAllAsync(progress, stopping);
        // Articles may have changed between the attempts, while no events were taken.
        if (progress.Cursor is not null)
            await ReadChangesAsync(asOf, stopping);
        answered = progress.Request ?? answered;
        Report(progress.Request, rebuild => rebuild with { Articles = done, IsDone = true });
        Log.Rebuilt(logger, done);
    }

    // The read of everything that is due, saved so that a restart finds it. Null if none is.
    private async Task<ExportProgress?> FindFullReadAsync(CancellationToken stopping)
    {
        if (isProgressVoid)
        {
            await SaveProgressAsync(null, stopping);
            isProgressVoid = false;
        }
        var saved = await GetProgressAsync(stopping) is { } text
            ? JsonSerializer.Deserialize<ExportProgress>(text, JsonDefaults.Options)
            : null;
        // The request went to an earlier process.
        if (saved?.Request is { } unfinished && Interlocked.CompareExchange(ref requested, unfinished, null) is null)
            Rebuild = new(unfinished, saved.Articles) { ResumedAfter = saved.Articles };
        var request = requested is { } latest && !ReferenceEquals(latest, answered) ? latest : null;
        if (request is null && hasCheckpoint)
            return null;
        if (saved is not null && saved.Request == request)
            return saved with { Request = request };
        await SaveAsync(new(request), stopping);
        return new(request);
    }

    private async Task ReadChangesAsync(DateTimeOffset since, CancellationToken stopping)
    {
        var from = (since - Overlap).ToString("O", CultureInfo.InvariantCulture);
        using var export = await ExportReader.OpenAsync(clients, QueryString.Create("since", from), stopping);
        await foreach (var (lines, _) in export.ReadBatchesAsync<T>(stopping))
            if (lines.Count > 0)
                await ApplyBatchAsync(lines, rebuilding: false, stopping);
        if (StoredTimes.IsAhead(since - Overlap, export.AsOf))
            await ReadChangesAsync(export.AsOf - OverlapAfterJump, stopping);
        else
            await SaveCheckpointAsync(export.AsOf, stopping);
    }

    private async Task<(DateTimeOffset AsOf, int Articles)> ReadAllAsync(
        ExportProgress progress,
        CancellationToken stopping
    )
    {
        using var export = await ExportReader.OpenAsync(
            clients,
            QueryString.Create("cursor", progress.Cursor ?? ""),
            stopping
        );
        var total = export.Total;
        if (total is null || progress.Cursor is null)
            progress = new(progress.Request, export.AsOf);
        else
            Log.Resumed(logger, progress.Articles);
        await BeginFullReadAsync(isResumed: progress.Cursor is not null, stopping);
        var (count, saved, savedAt) = (progress.Articles, progress, time.GetTimestamp());
        try
        {
            await foreach (var (lines, cursor) in export.ReadBatchesAsync<T>(stopping))
            {
                if (lines.Count > 0)
                    await ApplyBatchAsync(lines, rebuilding: true, stopping);
                if (isProgressVoid)
                    throw new IOException("The service lost its data during the read.");
                count += lines.Count;
                Report(progress.Request, rebuild => rebuild with { Articles = count, Total = total, Error = null });
                if (NotReadyReason is not null)
                    NotReadyReason =
                        $"rebuilding from Storage's export: {count} articles so far"
                        + (total >= count ? $", of about {total}" : "");
                if (cursor is not null)
                    progress = progress with { Cursor = cursor, Articles = count };
                if (time.GetElapsedTime(savedAt) < SaveInterval)
                    continue;
                await SaveAsync(progress, stopping);
                (saved, savedAt) = (progress, time.GetTimestamp());
                Log.Progress(logger, count);
            }
        }
        catch (Exception) when (progress != saved && !isProgressVoid)
        {
            // If the service's own store has failed, so does this, and the earlier progress stays.
            using var limit = new CancellationTokenSource(SaveInterval, time);
            await SaveAsync(progress, limit.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
        await CompleteFullReadAsync(progress.AsOf!.Value, stopping);
        await SaveProgressAsync(null, stopping);
        return (progress.AsOf.Value, count);
    }

    private async Task SaveAsync(ExportProgress progress, CancellationToken cancellation) =>
        await SaveProgressAsync(JsonSerializer.Serialize(progress, JsonDefaults.Options), cancellation);

    // A later request has replaced the progress of an earlier one.
    private void Report(RebuildRequested? request, Func<RebuildProgress, RebuildProgress> change)
    {
        if (request is not null && ReferenceEquals(request, requested))
            Rebuild = change(Rebuild is { } own && own.Request == request ? own : new(request));
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not read Storage's export; retrying until it answers"
        )]
        public static partial void Failed(ILogger logger, Exception exception);

        [LoggerMessage(Level = LogLevel.Information, Message = "Reading Storage's export: {Count} articles so far")]
        public static partial void Progress(ILogger logger, int count);

        [LoggerMessage(Level = LogLevel.Information, Message = "Resuming Storage's export after {Count} articles")]
        public static partial void Resumed(ILogger logger, int count);

        [LoggerMessage(Level = LogLevel.Information, Message = "Rebuilt from Storage's export: {Count} articles")]
        public static partial void Rebuilt(ILogger logger, int count);
    }
}
