using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Sends accepted kills and revivals to Storage over HTTP while the broker is down. Rendering and Search then learn of
/// them from Storage's export.
/// </summary>
internal sealed class DirectKills(IAcceptanceStore store, StorageClient storage, BusConnectionMonitor bus)
    : Job(new("direct-kills", Interval) { FirstPause = Interval })
{
    private const int PageSize = 500;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    // An acceptance gets its id before it is stored, and perhaps from another process's clock.
    private static readonly TimeSpan Overlap = TimeSpan.FromMinutes(1);

    // Articles pile up during an outage, and need not be read again in each run.
    private Guid start;

    public override async Task RunAsync(CancellationToken stopping)
    {
        if (bus.IsConnected)
            return;

        var nextStart = start;
        var orders = new List<ArticleOrdered>();
        var waiting = BackupPaging.ReadPagesAsync<Acceptance>(
            last => store.ListWaitingAsync(last?.Id ?? start, PageSize, stopping),
            stopping
        );
        await foreach (var acceptance in waiting)
        {
            nextStart = Guid.CreateVersion7(acceptance.ReceivedAt - Overlap);
            if (acceptance.Order is { Kill: not null } or { Revive: true })
                orders.Add(acceptance.Order);
        }

        // Storage waits some seconds for the broker before it responds, and sorts orders by their times itself.
        var together = new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = stopping };
        await Parallel.ForEachAsync(orders, together, SendAsync);
        start = nextStart;
    }

    // The order for an article that has not reached Storage waits with it.
    private async ValueTask SendAsync(ArticleOrdered order, CancellationToken stopping)
    {
        var receipt = await storage.OrderAsync(order, version: 0, stopping);
        if (receipt.Ok)
            await store.RecordAsync(receipt.Value, stopping);
        else if (receipt.Problem.Status >= StatusCodes.Status500InternalServerError)
            throw new HttpRequestException(receipt.Problem.Detail);
    }
}
