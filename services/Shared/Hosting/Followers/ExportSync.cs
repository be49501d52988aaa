using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Followers;

/// <summary>
/// A follower for data that a service derives from all articles, and can therefore rebuild. It reads the whole export
/// if the service has no data yet, or if an operator asks for it. That read saves its progress, and resumes after a
/// failure or a restart. Events keep coming meanwhile; versions make the two safe together.
/// </summary>
public abstract partial class ExportSync : ArticleFollower
{
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(5);

    private readonly CutOffTimer cutOff;
    private readonly TaskCompletionSource verified = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool hasCheckpoint;
    private volatile bool isRetrying;
    private string? progressInMemory;

    // Set when the service has lost its data, so that no progress from before counts.
    private volatile bool isProgressVoid;

    // The latest request of an operator, and the latest that a complete run has answered.
    private volatile RebuildRequested? requested;
    private RebuildRequested? answered;

    /// <param name="name">Its name as a job.</param>
    /// <param name="context">The services of the process.</param>
    /// <param name="logger">Takes the progress of a rebuild.</param>
    protected ExportSync(string name, FollowerContext context, ILogger logger)
        : base(name, context)
    {
        Logger = logger;
        cutOff = new(context.Time);
        context.Bus.Restored += cutOff.OnBusRestored;
        context.Bus.Lost += cutOff.OnBusLost;
        if (context.Bus.IsConnected)
            cutOff.OnBusRestored();
    }

    /// <summary>The progress of the latest rebuild that an operator has asked for, or null.</summary>
    public RebuildProgress? Rebuild { get; private set; }

    /// <summary>The reason why the service's data is not complete yet, or null. For its readiness check.</summary>
    public string? NotReadyReason { get; private set; } = "waiting for Storage's export";

    /// <summary>Whether the first attempt to read what has changed while the process was down has not ended.</summary>
    public bool IsCatchingUp { get; private set; } = true;

    protected ILogger Logger { get; }

    /// <inheritdoc />
    protected override bool HasWork => isRetrying;

    /// <summary>Whether the broker has long been away, and the last complete run began more than a time ago.</summary>
    public bool IsCutOff(TimeSpan maxLag) => cutOff.IsExpired && TimeSinceCatchUp > maxLag;

    /// <summary>
    /// Waits until the data has nothing that was withdrawn while the process was down. False if that takes longer than
    /// a time, or Storage has not answered.
    /// </summary>
    public async ValueTask<bool> WaitUntilVerifiedAsync(TimeSpan limit, CancellationToken cancellation)
    {
        if (!verified.Task.IsCompleted && !isRetrying)
            await verified
                .Task.WaitAsync(limit, Context.Time, cancellation)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return verified.Task.IsCompleted;
    }

    /// <summary>Starts a run now instead of at the next interval, because the service has lost its data.</summary>
    /// <param name="missing">The reason to report until the run is complete.</param>
    protected void RequestSync(string missing)
    {
        NotReadyReason = missing;
        isProgressVoid = true;
        Wake();
    }

    /// <summary>
    /// Starts a run that writes all articles again, because an operator suspects that some are missing or wrong. The
    /// service keeps answering from its data meanwhile.
    /// </summary>
    public void RequestRebuild(RebuildRequested request)
    {
        Rebuild = new(request);
        requested = request;
        Wake();
    }

    /// <summary>
    /// Returns when the last complete run began, by Storage's clock. Null if there was none, or if its data is lost.
    /// </summary>
    protected abstract Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation);

    /// <summary>
    /// Stores a batch and ignores versions that are already there. If <paramref name="rebuilding"/>, it also writes
    /// those again, but never over a newer one, and no receipts are expected.
    /// </summary>
    protected abstract Task ApplyBatchAsync(
        IReadOnlyList<ArticlePublished> batch,
        bool rebuilding,
        CancellationToken cancellation
    );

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

    private protected sealed override async Task<bool> CatchUpAsync(CancellationToken stopping)
    {
        try
        {
            await SyncOnceAsync(stopping);
            verified.TrySetResult();
            NotReadyReason = null;
            isRetrying = false;
            return true;
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            isRetrying = true;
            IsCatchingUp = false;
            // Data from an earlier run may be served while Storage is away.
            if (hasCheckpoint)
                NotReadyReason = null;
            if (Rebuild is { IsDone: false } unfinished)
                Rebuild = unfinished with { Error = exception.Message };
            throw;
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
        // Nothing is left from an earlier process.
        if (checkpoint is null && progress?.Cursor is null)
            verified.TrySetResult();
        // After a restart, a service with data is ready before it goes on with a rebuild.
        if (checkpoint is { } since && (progress is null || NotReadyReason is not null || !verified.Task.IsCompleted))
        {
            await ReadChangesAsync(since, stopping);
            verified.TrySetResult();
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
        Log.Rebuilt(Logger, done);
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
        var asOf = await ReadChangesAsync(
            since,
            (lines, _) => ApplyBatchAsync(lines, rebuilding: false, stopping),
            stopping
        );
        await SaveCheckpointAsync(asOf, stopping);
    }

    private async Task<(DateTimeOffset AsOf, int Articles)> ReadAllAsync(
        ExportProgress progress,
        CancellationToken stopping
    )
    {
        using var export = await ExportReader.OpenAsync(
            Context.Clients,
            QueryString.Create("cursor", progress.Cursor ?? ""),
            stopping
        );
        var total = export.Total;
        if (total is null || progress.Cursor is null)
            progress = new(progress.Request, export.AsOf);
        else
            Log.Resumed(Logger, progress.Articles);
        await BeginFullReadAsync(isResumed: progress.Cursor is not null, stopping);
        var count = progress.Articles;
        var saved = progress;
        var savedAt = Context.Time.GetTimestamp();
        try
        {
            await foreach (var (lines, cursor) in export.ReadBatchesAsync(stopping))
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
                if (Context.Time.GetElapsedTime(savedAt) < SaveInterval)
                    continue;
                await SaveAsync(progress, stopping);
                (saved, savedAt) = (progress, Context.Time.GetTimestamp());
                Log.Progress(Logger, count);
            }
        }
        catch (Exception) when (progress != saved && !isProgressVoid)
        {
            // If the service's own store has failed, so does this, and the earlier progress stays.
            using var limit = new CancellationTokenSource(SaveInterval, Context.Time);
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
        [LoggerMessage(Level = LogLevel.Information, Message = "Reading Storage's export: {Count} articles so far")]
        public static partial void Progress(ILogger logger, int count);

        [LoggerMessage(Level = LogLevel.Information, Message = "Resuming Storage's export after {Count} articles")]
        public static partial void Resumed(ILogger logger, int count);

        [LoggerMessage(Level = LogLevel.Information, Message = "Rebuilt from Storage's export: {Count} articles")]
        public static partial void Rebuilt(ILogger logger, int count);
    }
}
