using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Sends takedowns to Storage over HTTP when the bus has not delivered them in time, whatever the reason: a broker that
/// is down or blocked, or a long queue. Without the broker, Rendering and Search learn of them from Storage's export.
/// </summary>
internal sealed class DirectTakedowns(
    IAcceptanceStore store,
    Outbox outbox,
    ReceiptRecorder receipts,
    StorageClient storage,
    BusConnectionMonitor bus,
    TimeProvider time
) : Job(new("direct-kills", Interval) { FirstPause = Interval, IsRoutine = true })
{
    private const int PageSize = 500;
    private const int MaxConcurrency = 32;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromSeconds(2);

    public override async Task RunAsync(CancellationToken stopping)
    {
        var waiting = BackupPaging.ReadPagesAsync<Acceptance>(
            last => store.ListTakedownsAsync(last?.Id ?? Guid.Empty, PageSize, stopping),
            stopping
        );
        var overdue = await waiting.Where(one => one.IsParked is null && IsOverdue(one)).ToListAsync(stopping);
        // Storage may wait some seconds for the broker before it responds.
        var together = new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = stopping };
        // The loop's own token ends with it, and late pictures are followed for longer.
        await Parallel.ForEachAsync(overdue, together, (acceptance, _) => SendAsync(acceptance, stopping));
    }

    // A clock that was ahead must not keep a takedown waiting.
    private bool IsOverdue(Acceptance acceptance) =>
        !bus.IsConnected || (time.Now() - acceptance.ReceivedAt).Duration() >= OverdueAfter;

    // The order does not matter: Storage asks for the article's other writes before it shows anything.
    private async ValueTask SendAsync(Acceptance acceptance, CancellationToken stopping)
    {
        if (acceptance.Order is { } order)
            await RecordAsync(storage.OrderAsync(order, version: 0, stopping), stopping);
        else
            await outbox.SendWithPicturesAsync(acceptance, SendCopyAsync, stopping);
    }

    private async ValueTask SendCopyAsync(Acceptance acceptance, CancellationToken stopping) =>
        await RecordAsync(storage.StoreAsync(acceptance.ToEvent(), stopping), stopping);

    // Without a receipt the takedown stays for the next run: Storage is down, or the article has not reached it.
    private async Task RecordAsync(Task<Result<ArticleStored>> call, CancellationToken stopping)
    {
        if (await call.OrNullIfUnavailableAsync() is { } receipt)
            await receipts.RecordAsync([receipt], stopping);
    }
}
