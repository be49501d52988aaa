using Broadsheet.Clients;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Stores;

namespace Broadsheet.Admin.Removals;

/// <summary>Erases a killed article in every service. Repeating an erasure finishes it, and does no harm.</summary>
internal sealed partial class KilledArticleEraser(
    StorageClient storage,
    ErasureCleanup cleanup,
    IIntake intake,
    KillReportReader receipts,
    UnfinishedRemovals unfinished,
    TimeProvider time,
    ILogger<KilledArticleEraser> logger,
    [FromKeyedServices(ServiceOptions.IngestionName)] SqliteDatabase? sqlite = null
)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LookupInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Status 404: there is no such article. 409: it is not killed. 503: it is unfinished.</summary>
    public async Task<Result<ErasureReport>> EraseAsync(string id, string? by, CancellationToken cancellation)
    {
        // The kill itself may be on its way. A copy that is stuck must not prevent the erasure.
        await intake.WaitForArticleAsync(id, cancellation);
        var found = await storage.FindErasureScopeAsync(id, cancellation);
        if (found.Value is not { } scope)
            return found.Problem!;
        var removal = new UnfinishedRemoval(scope.Id, IsPicture: false, by);
        await unfinished.BeginAsync(removal);
        var erased = await EraseEverywhereAsync(scope, by, cancellation).CatchOutageAsync();
        if (!erased.Ok)
            return await unfinished.RecordAsync(removal, erased.Problem);
        await unfinished.RemoveAsync(scope.Id);
        sqlite?.EmptyLog();
        return erased;
    }

    private async Task<Result<ErasureReport>> EraseEverywhereAsync(
        ErasureScope scope,
        string? by,
        CancellationToken cancellation
    )
    {
        string[] ids = [scope.Id, .. scope.Copies];
        string[] media = [.. scope.Media.Union(await cleanup.ListMediaAsync(ids, cancellation))];
        var kept = await cleanup.DeleteRecordsAsync(ids, media, cancellation);

        // From here on, a sender that goes away must not leave half an erasure.
        var order = new ErasureOrder(scope.Version, kept)
        {
            KeepsKill = true,
            By = by,
            OtherMedia = media,
        };
        var erased = await storage.EraseAsync(scope.Id, order, CancellationToken.None);
        if (erased.Value is not { } tombstone)
            return erased.Problem!;
        Log.Erased(logger, scope.Id, by);
        await intake.RecordErasureAsync(tombstone);
        var late = await WaitForProcessesAsync(tombstone);
        // Events that were under way may have left new records.
        await cleanup.DeleteRecordsAsync(ids, [], CancellationToken.None);
        await cleanup.RemoveDeletedAsync(media, CancellationToken.None);
        return new ErasureReport(scope.Id, late);
    }

    private async Task<List<string>> WaitForProcessesAsync(ArticleState tombstone)
    {
        var started = time.GetTimestamp();
        while (true)
        {
            var report = await receipts.ReadAsync(tombstone, CancellationToken.None);
            var late = report.Targets.Where(target => target.RemovedAt is null).Select(target => target.Service);
            if (!late.Any() || time.GetElapsedTime(started) > Patience)
                return [.. late.Distinct()];
            await Task.Delay(LookupInterval, time);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Erased article {Id} by order of {By}")]
        public static partial void Erased(ILogger logger, string id, string? by);
    }
}
