using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Expires old receipts, with their lists of changes. Id, fingerprint, version and one time stay: without them, a
/// repeated import would undo the desk's edits, and no old article could be killed while Storage is down.
/// </summary>
internal sealed partial class ReceiptRetention(
    IAcceptanceStore store,
    DocumentCollection<ChangeLog.Entry> changes,
    IOptions<IngestionOptions> options,
    TimeProvider time,
    ILogger<ReceiptRetention> logger
) : Job(new("receipt-expiry", Interval) { ExclusiveIn = ServiceOptions.IngestionName })
{
    private const int BatchSize = 500;
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    public override async Task RunAsync(CancellationToken stopping)
    {
        if (await ExpireAsync(stopping) is > 0 and var count)
            Log.Expired(logger, count);
    }

    /// <summary>Expires all receipts that are due, and returns how many.</summary>
    public async Task<int> ExpireAsync(CancellationToken cancellation)
    {
        var (before, count) = (time.Now() - options.Value.ReceiptRetention, 0);
        while (await store.ListExpiredAsync(before, BatchSize, cancellation) is { Count: > 0 } ids)
        {
            // The changes go first, because only the receipt leads to them.
            await changes.RemoveAsync(ChangeLog.Entry.ById.In(ids), cancellation);
            await store.ExpireAsync(ids, before, cancellation);
            count += ids.Count;
        }
        return count;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Expired {Count} receipts")]
        public static partial void Expired(ILogger logger, int count);
    }
}
