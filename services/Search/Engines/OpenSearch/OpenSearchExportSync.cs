using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Followers;
using Broadsheet.Search.Indexing;
using MassTransit;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Reads the changes since the checkpoint that all processes share, also after each outage. It never reads everything:
/// that is the task of <see cref="OpenSearchRebuild"/>.
/// </summary>
internal sealed class OpenSearchExportSync(
    ISearchEngine engine,
    OpenSearchAddress address,
    OpenSearchMonitor monitor,
    IndexStateStore states,
    MissedEvents missed,
    DataFolder data,
    IBus bus,
    FollowerContext context,
    ILogger<OpenSearchExportSync> logger
) : IndexExportSync(engine, missed, bus, context, logger)
{
    // The count of missed events when the current run began, and when a run was last asked for.
    private long missedAtStart;
    private long missedAtWake;
    private bool isPrepared;

    /// <inheritdoc />
    public override string? Problem =>
        monitor.Problem
        ?? (Missed.HasRemoval ? "Search is reading the changes that OpenSearch has missed from Storage." : null);

    /// <summary>The problem, or else a sentence if the index answers but lacks changes.</summary>
    public string? Warning =>
        Problem ?? (Missed.HasAny ? "OpenSearch has not taken some changes yet. Check its load and its disk." : null);

    /// <inheritdoc />
    public override void BeginRebuild(RebuildRequested request) => monitor.RequestRebuild(request);

    /// <summary>Waits until the index is complete, and returns its checkpoint.</summary>
    protected override async Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation)
    {
        if (!isPrepared)
            Prepare();
        while (true)
        {
            if (monitor.Problem is null && (await states.ReadAsync(address.Alias, cancellation)).Checkpoint is { } asOf)
            {
                missedAtStart = Missed.Count;
                return asOf;
            }
            await monitor.WaitForCheckAsync(cancellation);
        }
    }

    /// <inheritdoc />
    protected override async Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation)
    {
        // An index that was deleted and created during this run has no checkpoint, and must not get one.
        await states.TryChangeAsync(
            address.Alias,
            state => IsOutdated(state.Checkpoint) ? state with { Checkpoint = asOf } : null,
            cancellation
        );
        Missed.Settle(missedAtStart);

        bool IsOutdated(DateTimeOffset? checkpoint) => checkpoint < asOf || StoredTimes.IsAhead(checkpoint, asOf);
    }

    private void Prepare()
    {
        // Lucene's index gets no more kills and erasures. It would keep their text, and show it after a return.
        if (Directory.Exists(data.Root) && data.TryLock() && Directory.Exists(data.GetFilePath("search")))
            Directory.Delete(data.GetFilePath("search"), recursive: true);
        monitor.Usable += CatchUp;
        isPrepared = true;
    }

    // Readiness stays as it is, or an all-in-one site would lose its pages to an outage of search.
    private void CatchUp()
    {
        var count = Missed.Count;
        if (Missed.HasAny && count != missedAtWake)
            RequestSync(NotReadyReason!);
        missedAtWake = count;
    }
}
