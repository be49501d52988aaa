using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Admin.Backup;

/// <summary>Records the site's backups, and lets one process at a time claim the scheduled one.</summary>
internal sealed class BackupLog(
    DocumentCollection<BackupState> states,
    IOptions<BackupOptions> options,
    TimeProvider time
)
{
    /// <summary>Time after which another process takes over a run whose claim was not renewed.</summary>
    public static readonly TimeSpan LeaseLife = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan LongestRetry = TimeSpan.FromMinutes(30);

    private readonly string process = Guid.NewGuid().ToString("N");
    private readonly DateTimeOffset startedAt = time.Now();

    public async Task<BackupStatus> ReadStatusAsync(CancellationToken cancellation)
    {
        var state = await ReadAsync(cancellation);
        return options.Value.Target is null
            ? new(state.LastAt, state.LastTarget, null, null, null)
            : new(state.LastAt, state.LastTarget, GetDueTime(state), state.FailedAt, state.Failure)
            {
                SucceededAt = state.SucceededAt,
            };
    }

    public async Task RecordMetricsAsync(CancellationToken cancellation)
    {
        var state = await ReadAsync(cancellation);
        SiteMetrics.BackupTrackingStart.Record(state.Since.ToUnixTimeSeconds());
        if (state.LastAt is { } last)
            SiteMetrics.RecordBackup(last);
    }

    /// <summary>Records that a backup has just finished.</summary>
    public Task RecordFinishedAsync(string target, CancellationToken cancellation) =>
        ChangeAsync(state => state with { LastAt = time.Now(), LastTarget = target }, cancellation);

    /// <summary>
    /// Claims the scheduled run if it is due. Returns null if this process has it, else the due time.
    /// </summary>
    public async Task<DateTimeOffset?> ClaimAsync(CancellationToken cancellation)
    {
        var stored = await ChangeAsync(
            state =>
                GetDueTime(state) > time.Now()
                || (StoredTimes.IsLeased(state.LeaseEnd, LeaseLife, time.Now()) && state.Runner != process)
                    ? state
                    : state with
                    {
                        Runner = process,
                        LeaseEnd = time.Now() + LeaseLife,
                    },
            cancellation
        );
        return stored.Runner == process ? null : GetDueTime(stored);
    }

    public Task RenewClaimAsync(CancellationToken cancellation) =>
        ChangeClaimedAsync(state => state with { LeaseEnd = time.Now() + LeaseLife }, cancellation);

    /// <summary>Gives up the claim without a result, so that the run is still due.</summary>
    public Task ReleaseAsync(CancellationToken cancellation) => ChangeClaimedAsync(Release, cancellation);

    /// <summary>Ends the claim with the reason why the run failed, or with null.</summary>
    public Task CompleteAsync(string? failure, CancellationToken cancellation) =>
        ChangeClaimedAsync(
            state =>
                Release(state) with
                {
                    SucceededAt = failure is null ? time.Now() : state.SucceededAt,
                    FailedAt = failure is null ? null : time.Now(),
                    Failure = failure,
                    FailureCount = failure is null ? 0 : state.FailureCount + 1,
                },
            cancellation
        );

    private static BackupState Release(BackupState state) => state with { Runner = null, LeaseEnd = null };

    // Counted from the last success, so that a time which passed while the site was down is still due.
    private DateTimeOffset GetDueTime(BackupState state)
    {
        if (StoredTimes.IsAhead(state.FailedAt ?? state.SucceededAt ?? state.Since, time.Now()))
            return time.Now() - StoredTimes.Tolerance;
        // After a restart a failed run is repeated at once: the operator may have corrected a setting.
        if (state.FailedAt is not { } failed || failed < startedAt)
            return state.FailedAt ?? GetNextTime(state.SucceededAt ?? state.Since);
        var retry = failed + Backoff.GetPause(state.FailureCount, TimeSpan.FromMinutes(1), LongestRetry);
        return retry < GetNextTime(failed) ? retry : GetNextTime(failed);
    }

    private DateTimeOffset GetNextTime(DateTimeOffset after) => options.Value.FindNextTime(after)!.Value;

    private async Task<BackupState> ReadAsync(CancellationToken cancellation) =>
        await states.FindAsync(BackupState.OnlyId, cancellation) ?? await ChangeAsync(state => state, cancellation);

    private Task<BackupState> ChangeClaimedAsync(
        Func<BackupState, BackupState> change,
        CancellationToken cancellation
    ) => ChangeAsync(state => state.Runner == process ? change(state) : state, cancellation);

    private async Task<BackupState> ChangeAsync(
        Func<BackupState, BackupState> change,
        CancellationToken cancellation
    ) =>
        (
            await states.UpsertAsync(
                BackupState.OnlyId,
                known => change(known ?? new() { Since = time.Now() }),
                cancellation
            )
        )!;
}
