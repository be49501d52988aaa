using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Pictures;
using MassTransit;

namespace Broadsheet.Admin.Removals;

/// <summary>
/// Collects the receipts for a killed picture. They are asked for once Storage refuses the picture, so that a gateway
/// that has sent one cannot fetch it again.
/// </summary>
internal sealed class PictureRemovals(
    IRemovalStore removals,
    PurgeQueue purges,
    ProcessReporter reporter,
    IBus bus,
    BusConnectionMonitor connection,
    IServiceProvider services,
    TimeProvider time
)
{
    private const string Storage = "storage";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(25);

    /// <summary>Records a kill that Storage has confirmed, and waits a moment for the gateways.</summary>
    public async Task ConfirmKillAsync(string id, CancellationToken cancellation)
    {
        await removals.RecordAsync(
            new ArticleRemoved
            {
                ArticleId = PictureTag.FromId(id),
                Version = PictureTag.KilledVersion,
                Service = Storage,
                Process = Storage,
                RemovedAt = time.Now(),
            },
            cancellation
        );
        await RequestReceiptsAsync(id, cancellation);
        var started = time.GetTimestamp();
        while (time.GetElapsedTime(started) < Patience && IsGatewayWaiting(await FindReportAsync(id, cancellation)))
            await Task.Delay(PollInterval, time, cancellation);
    }

    /// <summary>
    /// The progress of a kill; null if none is on record. A broker outage can lose the event or a receipt, so overdue
    /// receipts are asked for again.
    /// </summary>
    public async Task<PictureRemovalReport?> ReadAsync(string id, CancellationToken cancellation)
    {
        var report = Rendition.IsMediumId(id) ? await FindReportAsync(id, cancellation) : null;
        if (
            time.Now() - report?.KilledAt > Patience
            && connection.IsConnected
            && report!.Targets.Any(target => target.State == RemovalTarget.Waiting)
            && (IsGatewayWaiting(report) || !await purges.IsPendingAsync(PictureTag.FromId(id), cancellation))
        )
            await RequestReceiptsAsync(id, cancellation);
        if (report is null)
            return null;
        var outside = await OutsideTargets.ListAsync(services, id, cancellation);
        return report with { Targets = [.. report.Targets, .. outside] };
    }

    private static bool IsGatewayWaiting(PictureRemovalReport? report) =>
        report?.Targets.Any(target => target is { Service: KillTracker.Gateway, State: RemovalTarget.Waiting }) == true;

    private Task RequestReceiptsAsync(string id, CancellationToken cancellation)
    {
        var tag = PictureTag.FromId(id);
        return bus.PublishCancellableAsync(
            new PagesChanged
            {
                Tags = [tag],
                Gone = [tag],
                Withdrawn = [new WithdrawnVersion { ArticleId = tag, Version = PictureTag.KilledVersion }],
                ChangedAt = time.Now(),
            },
            cancellation
        );
    }

    private async Task<PictureRemovalReport?> FindReportAsync(string id, CancellationToken cancellation)
    {
        var (tag, now) = (PictureTag.FromId(id), time.Now());
        var receipts = await removals.ListRemovalsAsync(tag, cancellation);
        if (receipts.FirstOrDefault(receipt => receipt.Service == Storage)?.RemovedAt is not { } killedAt)
            return null;
        var targets = KillTracker.ListTargets(
            killedAt,
            renderedAt: killedAt,
            [.. receipts.Where(receipt => receipt is { Version: PictureTag.KilledVersion, Service: not Storage })],
            reporter.IsOnlyProcess
                ? reporter.CreateReports()
                : await removals.ListProcessesAsync(now - KillTracker.MaxSilence, cancellation),
            await purges.IsPendingAsync(tag, cancellation),
            now
        );
        return new(
            id,
            killedAt,
            targets.FindAll(target => target.Service is Storage or KillTracker.Gateway or PurgeQueue.ServiceName)
        );
    }
}
