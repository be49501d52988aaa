using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Keeps an import from running far ahead of Storage, Search and Rendering. Their queues would otherwise hold the
/// archive in memory, and the day's news would wait behind it.
/// </summary>
internal sealed class ImportPace(IAcceptanceStore acceptances, IFailedAcceptances failed, TimeProvider time)
{
    private const int MaxUnconfirmed = 1_500;
    private const int MaxBatchesAhead = 20;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // Search or Rendering may be down, and catch up later.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    private readonly Queue<Article> lastOfBatches = [];

    /// <summary>Notes the last article of a batch that readers will get.</summary>
    public void Add(Article article) => lastOfBatches.Enqueue(article);

    /// <summary>Waits until there is room for a batch. False if Storage has not made any in time.</summary>
    public async Task<bool> WaitForRoomAsync(CancellationToken cancellation)
    {
        await WaitForReadersAsync(MaxBatchesAhead, cancellation);
        return await WaitAsync(
            async () => (await AcceptanceBacklog.ReadAsync(acceptances, failed, cancellation)).Count <= MaxUnconfirmed,
            cancellation
        );
    }

    /// <summary>Waits until pages and search have all but some batches, or until they seem to be down.</summary>
    public async Task WaitForReadersAsync(int batchesLeft, CancellationToken cancellation)
    {
        while (lastOfBatches.Count > batchesLeft)
        {
            var article = lastOfBatches.Dequeue();
            var hasArrived = await WaitAsync(
                async () =>
                    await acceptances.FindAsync(article.Id, cancellation) is { } receipts
                    && Math.Min(receipts.Visible.Version, receipts.Indexed.Version) >= article.ImportedVersion,
                cancellation
            );
            if (!hasArrived)
                lastOfBatches.Clear();
        }
    }

    private async Task<bool> WaitAsync(Func<Task<bool>> isMet, CancellationToken cancellation)
    {
        for (var started = time.GetTimestamp(); !await isMet(); await Task.Delay(PollInterval, time, cancellation))
            if (time.GetElapsedTime(started) > Patience)
                return false;
        return true;
    }
}
