using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// The right of one process to work on a job. It is renewed until it is disposed. If the process dies, the lease ends
/// and another process continues the job.
/// </summary>
internal sealed class ImportLease : IAsyncDisposable
{
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(2);

    private readonly DocumentCollection<ImportJob> jobs;
    private readonly TimeProvider time;
    private readonly CancellationTokenSource ending;
    private readonly Task renewal;
    private readonly string name;

    /// <summary>Keeps the lease that the stored job names.</summary>
    public ImportLease(ImportJob job, DocumentCollection<ImportJob> jobs, TimeProvider time, CancellationToken stopping)
    {
        (Job, name, this.jobs, this.time) = (job, job.Lease!, jobs, time);
        ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        renewal = RenewAsync();
    }

    /// <summary>The job as its holder last changed it.</summary>
    public ImportJob Job { get; private set; }

    /// <summary>Ends when the job is cancelled, another process takes it, or this one stops.</summary>
    public CancellationToken Token => ending.Token;

    /// <exception cref="OperationCanceledException">The job was cancelled, or another process has it.</exception>
    public async Task ChangeAsync(Func<ImportJob, ImportJob> change) => Job = await WriteAsync(change);

    public async ValueTask DisposeAsync()
    {
        await ending.CancelAsync();
        await renewal;
        using var timeout = new CancellationTokenSource(RenewalInterval, time);
        // If this fails, the lease ends by itself.
        var release = jobs.ChangeAsync(
            Job.Id,
            job => job.Lease == name ? job with { Lease = null } : job,
            timeout.Token
        );
        await ((Task)release).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ending.Dispose();
    }

    private async Task<ImportJob> WriteAsync(Func<ImportJob, ImportJob> change)
    {
        var isOwn = false;
        var stored = await jobs.ChangeAsync(
            Job.Id,
            job =>
                (isOwn = job.Lease == name && job.IsActive())
                    ? change(job) with
                    {
                        LeaseEnd = time.Now() + Duration,
                    }
                    : job,
            Token
        );
        if (isOwn && stored is not null)
            return stored;
        await ending.CancelAsync();
        throw new OperationCanceledException(Token);
    }

    private async Task RenewAsync()
    {
        while (!ending.IsCancellationRequested)
            // The holder meets and reports an outage of the database itself.
            await RenewOnceAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task RenewOnceAsync()
        {
            await Task.Delay(RenewalInterval, time, Token);
            await WriteAsync(job => job);
        }
    }
}
