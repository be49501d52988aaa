using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Waits until Storage has what was accepted, so that a read after a write sees it.</summary>
internal sealed class PendingWrites(
    IAcceptanceStore store,
    BusConnectionMonitor bus,
    IOptions<IngestionOptions> options,
    TimeProvider time
)
{
    private static readonly TimeSpan LookupInterval = TimeSpan.FromMilliseconds(10);

    // An article first waits for its pictures.
    private readonly TimeSpan maxWait = options.Value.Pictures.Patience + TimeSpan.FromSeconds(5);

    /// <summary>Waits for the writes of one article. False if some are late, or the broker is down.</summary>
    public Task<bool> WaitForArticleAsync(string id, CancellationToken cancellation) =>
        WaitAsync(async () => await store.CountWaitingAsync(id, cancellation) == 0, cancellation);

    /// <summary>Waits for the recent writes of all articles. One that is stuck must not delay every list.</summary>
    public Task<bool> WaitForRecentAsync(CancellationToken cancellation)
    {
        var now = time.Now();
        var oldest = Guid.CreateVersion7(now - maxWait);
        return WaitAsync(
            async () =>
                await store.ListWaitingAsync(oldest, 1, cancellation) is not [var first] || first.ReceivedAt > now,
            cancellation
        );
    }

    // Uses the system clock even in tests, because another process is waited for.
    private async Task<bool> WaitAsync(Func<Task<bool>> isDone, CancellationToken cancellation)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (!await isDone())
        {
            var waited = TimeProvider.System.GetElapsedTime(started);
            if (!bus.IsConnected || waited > maxWait)
                return false;
            await Task.Delay(LookupInterval + waited / 20, TimeProvider.System, cancellation);
        }
        return true;
    }
}
