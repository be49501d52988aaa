using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Ingestion.Sources.Retention;

/// <summary>
/// Deletes the items that are older than their source's retention, unless a module needs them. It keeps no state, so
/// the next run finishes an interrupted one.
/// </summary>
internal sealed partial class ItemExpiry(
    ISourceStore sources,
    ExpiryClient storage,
    ErasureCleanup modules,
    IIntake intake,
    RetentionClock clock,
    TimeProvider time,
    ILogger<ItemExpiry> logger
)
    : Job(
        new("item-expiry", TimeSpan.FromDays(1)) { FirstPause = FirstPause, ExclusiveIn = ServiceOptions.IngestionName }
    )
{
    private const int BatchSize = 100;
    private const int PreviewBatchSize = 1_000;
    private const int MaxExamples = 10;

    private static readonly TimeSpan FirstPause = TimeSpan.FromHours(1);

    // Twice this is below the time for which Newsroom and the gateway wait.
    private static readonly TimeSpan PreviewPatience = TimeSpan.FromSeconds(8);

    public override async Task RunAsync(CancellationToken stopping)
    {
        var cutoffs = await ReadCutoffsAsync(stopping);
        if (cutoffs.Count == 0)
            return;
        var scan = new ExpiryScan(cutoffs, storage, modules, time);
        await scan.ReadAsync(TimeSpan.MaxValue, includesExpired: true, stopping);
        var count = 0;
        foreach (var batch in scan.Items.Where(item => !item.IsKept).Chunk(BatchSize))
        {
            if (await scan.SelectExpiringAsync(batch, stopping) is [_, ..] items)
                count += await ExpireAsync(items, scan, stopping);
        }
        if (count == 0)
            return;
        Log.Expired(logger, count);
        if (!scan.IsComplete)
            NextPause = FirstPause;
    }

    /// <summary>Counts what a retention would delete now.</summary>
    public async Task<Result<ExpiryPreview>> PreviewAsync(string sourceId, int days, CancellationToken cancellation)
    {
        if (days is < 1 or > FeedSource.MaxRetentionDays)
            return new Problem($"days: give a number from 1 to {FeedSource.MaxRetentionDays}.")
                .WithCode("range", ("minimum", 1), ("maximum", FeedSource.MaxRetentionDays))
                .At("days");
        if (await sources.FindAsync(sourceId, cancellation) is null)
            return new Problem(
                "There is no such source. GET /api/sources lists them all.",
                StatusCodes.Status404NotFound
            ).WithCode("notFound");
        var cutoffs = await ReadCutoffsAsync(cancellation);
        cutoffs[sourceId] = (await clock.ReadAsync(cancellation)).GetCutoff(days);
        var scan = new ExpiryScan(cutoffs, storage, modules, time);
        await scan.ReadAsync(PreviewPatience, includesExpired: false, cancellation);

        var started = time.GetTimestamp();
        var old = scan.Items.FindAll(item => item.SourceIds.Contains(sourceId));
        var expiring = new List<OldItem>();
        var seen = 0;
        foreach (
            var batch in old.Chunk(PreviewBatchSize).TakeWhile(_ => time.GetElapsedTime(started) < PreviewPatience)
        )
        {
            expiring.AddRange(await scan.SelectExpiringAsync(batch, cancellation));
            seen += batch.Length;
        }
        var examples = expiring
            .TakeLast(MaxExamples)
            .Reverse()
            .ToDictionary(item => item.Ids[0], item => item.Headline);
        return new ExpiryPreview(
            days,
            expiring.Count,
            seen - expiring.Count,
            examples,
            scan.IsComplete && seen == old.Count
        );
    }

    private async Task<int> ExpireAsync(List<OldItem> items, ExpiryScan scan, CancellationToken stopping)
    {
        var ids = items.ConvertAll(item => item.Ids[0]);
        var media = await storage.ListMediaAsync(ids, stopping).RequireAsync();
        // Without ids this only asks for the used media. Records go after Storage has agreed, since it may not.
        var used = await modules.DeleteRecordsAsync([], media, stopping, isExpiry: true);

        List<string> keptMedia = [.. used, .. media.Where(scan.IsLinked)];
        // Read again, so that taking a retention back stops a long run.
        var order = new ExpiryOrder(await ReadCutoffsAsync(stopping), keptMedia);
        var expired = new List<OldItem>();
        foreach (var item in items)
        {
            var tombstone = await storage.ExpireAsync(item.Ids[0], order, stopping);
            if (tombstone.Problem?.Status == StatusCodes.Status409Conflict)
                continue;
            await intake.RecordErasureAsync(tombstone.Value ?? throw new OutageException(tombstone.Problem!));
            expired.Add(item);
        }
        await modules.DeleteRecordsAsync([.. expired.SelectMany(item => item.Ids)], [], stopping, isExpiry: true);
        await modules.RemoveDeletedAsync(media, stopping);
        return expired.Count;
    }

    private async Task<Dictionary<string, DateTimeOffset>> ReadCutoffsAsync(CancellationToken cancellation)
    {
        var running = await clock.ReadAsync(cancellation);
        return (await sources.ListAsync(cancellation))
            .Where(source => source.RetentionDays > 0)
            .ToDictionary(source => source.Id, source => running.GetCutoff(source.RetentionDays!.Value));
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Deleted {Count} expired items of sources")]
        public static partial void Expired(ILogger logger, int count);
    }
}
