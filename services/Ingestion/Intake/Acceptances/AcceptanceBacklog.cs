using Broadsheet.Hosting.Metrics;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Counts the acceptances that wait for Storage. Those with a failed message are not counted, because they wait for an
/// operator and have an alert of their own.
/// </summary>
internal static class AcceptanceBacklog
{
    private const int MaxRead = 1_000;

    public static async Task<Backlog> ReadAsync(
        IAcceptanceStore acceptances,
        IFailedAcceptances failedAcceptances,
        CancellationToken cancellation
    )
    {
        var backlog = await acceptances.GetBacklogAsync(cancellation);
        var failed = await failedAcceptances.ListReceiptsAsync(cancellation);
        if (failed.Count == 0)
            return backlog;
        // One more than the number of failed ones, so at least one of these has not failed.
        var oldest = await acceptances.ListWaitingAsync(Guid.Empty, Math.Min(failed.Count + 1, MaxRead), cancellation);
        return new Backlog(
            Math.Max(0, backlog.Count - failed.Count),
            oldest.FirstOrDefault(acceptance => !failed.Contains(acceptance.Id))?.ReceivedAt
        );
    }
}
