using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Reads the exports that this process receives, continues any job that no process works on, and deletes the spools of
/// those that have ended.
/// </summary>
internal sealed partial class ImportWorker(
    DocumentCollection<ImportJob> jobs,
    ImportStore store,
    IServiceScopeFactory scopes,
    IConfiguration configuration,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<ImportWorker> logger
) : Job(new("imports", SweepInterval) { IsPolling = true }), IDisposable
{
    // The process that ended had the only copy of the export.
    private const string Interrupted =
        "The site was restarted while it read the export. Nothing was imported. Send the export again.";

    private const int MaxJobsAtOnce = 4;
    private static readonly TimeSpan SweepInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan DryRunRetention = TimeSpan.FromDays(7);
    private static readonly TimeSpan ReportRetention = TimeSpan.FromDays(30);

    private static readonly LeaseTerms<ImportJob> LeaseTerms = new(
        TimeSpan.FromSeconds(20),
        job => (job.Lease, job.LeaseEnd),
        (job, holder, end) => job with { Lease = holder, LeaseEnd = end }
    )
    {
        IsWanted = job => job.IsActive(),
    };

    private readonly ConcurrentDictionary<string, Task> work = [];
    private readonly SemaphoreSlim readingSlots = new(2);

    // A SQLite file has one process, so a lease that is not ours is that of a process that has died.
    private readonly bool isAlone = configuration.GetMongoConnection() is null;

    /// <summary>Adds a job, and reads its export in the background.</summary>
    /// <param name="file">The export. It is closed once it is read.</param>
    /// <param name="format">The system that wrote it.</param>
    /// <param name="order">The sender's choices.</param>
    /// <param name="complete">Fetches the rest of the export, if the file has only its start.</param>
    /// <returns>The job, and a task that ends with the reading and has its problem.</returns>
    public async Task<(ImportJob Job, Task<Problem?> Reading)> AddAsync(
        Stream file,
        ArchiveFormat format,
        ImportOrder order,
        Func<CancellationToken, Task<Problem?>>? complete = null
    )
    {
        var (id, now) = (Guid.CreateVersion7(time.Now()).ToString("N"), time.Now());
        var status = new ArchiveImport
        {
            Id = id,
            State = ArchiveImport.Reading,
            Name = order.Name,
            Format = format.ToString(),
            IsCommentsOnly = order.Comments == CommentScope.Only,
            By = order.By,
            Created = now,
        };
        var job = Claim(new(id, status, order));
        // The sweep must know the work before it can see the job.
        var placeholder = new TaskCompletionSource();
        work[id] = placeholder.Task;
        try
        {
            await jobs.SetAsync(job, lifetime.ApplicationStopping);
            var reading = Task.Run(() => ReadAsync(job, file, complete));
#pragma warning disable BS0001 // The caller gets the outcome.
            work[id] = reading;
#pragma warning restore BS0001
            return (job, reading);
        }
        catch
        {
            placeholder.SetResult();
            await file.DisposeAsync();
            throw;
        }
    }

    protected override bool HasWork => work.Values.Any(task => !task.IsCompleted);

    public override Task ReleaseAsync(CancellationToken cancellation) => Task.WhenAll(work.Values);

    public void Dispose() => readingSlots.Dispose();

    private async Task<Problem?> ReadAsync(
        ImportJob job,
        Stream file,
        Func<CancellationToken, Task<Problem?>>? complete
    )
    {
        Problem? problem = new(Interrupted, StatusCodes.Status503ServiceUnavailable);
        await GuardAsync(job.Id, async () =>
        {
            await using var export = file;
            await using var lease = new RecordLease<ImportJob>(
                job,
                jobs,
                LeaseTerms,
                time,
                logger,
                lifetime.ApplicationStopping
            );
            var outcome = (complete is null ? null : await complete(lease.Token)) ?? await SpoolAsync(file, lease);
            await file.DisposeAsync();
            if (outcome is null)
                await MakeDryRunAsync(lease);
            else
                await lease.ChangeAsync(read => read.End(ArchiveImport.Failed, time.Now(), outcome.Detail));
            problem = outcome;
        });
        work.TryRemove(job.Id, out _);
        Wake();
        return problem;
    }

    private async Task<Problem?> SpoolAsync(Stream file, RecordLease<ImportJob> lease)
    {
        await readingSlots.WaitAsync(lease.Token);
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            return await scope.ServiceProvider.GetRequiredService<ExportSpooler>().SpoolAsync(file, lease);
        }
        catch (OutageException outage)
        {
            return outage.Problem with { Detail = $"Nothing was imported. {outage.Message}" };
        }
        catch (Exception exception) when (!lease.Token.IsCancellationRequested)
        {
            var reason = exception.GetBaseException().Message;
            Log.Failed(logger, lease.Record.Id, exception);
            return new($"The export could not be read ({reason}). Nothing was imported.", 500);
        }
        finally
        {
            readingSlots.Release();
        }
    }

    private async Task MakeDryRunAsync(RecordLease<ImportJob> lease)
    {
        await using var scope = scopes.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<DryRun>().RunAsync(lease);
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var ended in work.Where(one => one.Value.IsCompleted))
            work.TryRemove(ended);
        await RemoveOldReportsAsync(stopping);
        var now = time.Now();
        foreach (var job in await jobs.ListAsync(new(ImportJob.ByHasSpool.Is(true)), stopping))
        {
            if (
                work.ContainsKey(job.Id)
                || job.Status.RetryUntil > now
                || job.Lease is not null && !isAlone && StoredTimes.IsLeased(job.LeaseEnd, LeaseTerms.Duration, now)
            )
                continue;
            if (job.HasEnded())
                await store.RemoveSpoolAsync(job, stopping);
            else if (job is { Status.State: ArchiveImport.Reading, IsSpooled: false })
                await ChangeAsync(job, known => known.End(ArchiveImport.Failed, now, Interrupted), stopping);
            else if (job.Status.State == ArchiveImport.Ready && now - job.Status.Created > DryRunRetention)
                await ChangeAsync(job, known => known.End(ArchiveImport.Cancelled, now), stopping);
            else if (job.IsActive() && work.Count < MaxJobsAtOnce && await ChangeAsync(job, Claim, stopping) is { } own)
                work[job.Id] = Task.Run(() => ContinueAsync(own, stopping), CancellationToken.None);
        }
    }

    private async Task ContinueAsync(ImportJob job, CancellationToken stopping)
    {
        await GuardAsync(job.Id, async () =>
        {
            await using var lease = new RecordLease<ImportJob>(job, jobs, LeaseTerms, time, logger, stopping);
            if (job.Status.State == ArchiveImport.Reading)
                await MakeDryRunAsync(lease);
            if (lease.Record.Status.State != ArchiveImport.Running)
                return;
            await using var scope = scopes.CreateAsyncScope();
            await scope.ServiceProvider.GetRequiredService<ImportRun>().RunAsync(lease);
            var counts = lease.Record.Status.Counts;
            Log.Done(logger, job.Id, counts.Added, counts.Updated, counts.Skipped);
            if (lease.Record.Status.RetryUntil is null)
                await store.RemoveSpoolAsync(lease.Record, stopping);
        });
    }

    private async Task RemoveOldReportsAsync(CancellationToken stopping)
    {
        var oldest = Guid.CreateVersion7(time.Now() - ReportRetention).ToString("N");
        foreach (var job in await jobs.ListAsync(new(ImportJob.ById.LessThan(oldest)), stopping))
            if (!job.HasSpool)
                await store.RemoveAsync(job.Id, stopping);
    }

    private ImportJob Claim(ImportJob job) =>
        job with
        {
            Lease = Guid.NewGuid().ToString("N"),
            LeaseEnd = time.Now() + LeaseTerms.Duration,
        };

    // Null if somebody has changed the job since it was read.
    private async Task<ImportJob?> ChangeAsync(
        ImportJob read,
        Func<ImportJob, ImportJob> change,
        CancellationToken stopping
    )
    {
        var isSame = false;
        var stored = await jobs.ChangeAsync(
            read.Id,
            job =>
                (isSame = (job.Status.State, job.Lease, job.LeaseEnd) == (read.Status.State, read.Lease, read.LeaseEnd))
                    ? change(job)
                    : job,
            stopping
        );
        return isSame ? stored : null;
    }

    // The next sweep takes up whatever is left.
    private async Task GuardAsync(string subject, Func<Task> act)
    {
        try
        {
            await act();
        }
        catch (OperationCanceledException) { }
        catch (Exception exception)
        {
            Log.Failed(logger, subject, exception);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Import {Id} added {Added} posts and pages, updated {Updated} and skipped {Skipped}"
        )]
        public static partial void Done(ILogger logger, string id, int added, int updated, int skipped);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Import {Id} was interrupted")]
        public static partial void Failed(ILogger logger, string id, Exception exception);
    }
}
