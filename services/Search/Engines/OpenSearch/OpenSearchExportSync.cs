using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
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
    IHttpClientFactory clients,
    BusConnectionMonitor connectionMonitor,
    TimeProvider time,
    ILogger<OpenSearchExportSync> logger
) : IndexExportSync(engine, bus, clients, connectionMonitor, time, logger)
{
    // The count of missed events when the current run began, and when a run was last asked for.
    private long missedAtStart;
    private long missedAtWake;

    /// <inheritdoc />
    public override string? Problem =>
        monitor.Problem
        ?? (missed.HasRemoval ? "Search is reading the changes that OpenSearch has missed from Storage." : null);

    /// <summary>The problem, or else a sentence if the index answers but lacks changes.</summary>
    public string? Warning =>
        Problem ?? (missed.HasAny ? "OpenSearch has not taken some changes yet. Check its load and its disk." : null);

    /// <inheritdoc />
    protected override bool ConfirmsAll => missed.HasAny;

    /// <inheritdoc />
    public override void BeginRebuild(RebuildRequested request) => monitor.RequestRebuild(request);

    /// <inheritdoc />
    protected override Task ExecuteAsync(CancellationToken stopping)
    {
        // Lucene's index gets no more kills and erasures. It would keep their text, and show it after a return.
        if (Directory.Exists(data.Root) && data.TryLock() && Directory.Exists(data.GetFilePath("search")))
            Directory.Delete(data.GetFilePath("search"), recursive: true);
        monitor.Usable += CatchUp;
        return base.ExecuteAsync(stopping);
    }

    /// <summary>Waits until the index is complete, and returns its checkpoint.</summary>
    protected override async Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation)
    {
        while (true)
        {
            if (monitor.Problem is null && (await states.ReadAsync(address.Alias, cancellation)).Checkpoint is { } asOf)
            {
                missedAtStart = missed.Count;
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
        missed.Settle(missedAtStart);

        bool IsOutdated(DateTimeOffset? checkpoint) => checkpoint < asOf || StoredTimes.IsAhead(checkpoint, asOf);
    }

    // Readiness stays as it is, or an all-in-one site would lose its pages to an outage of search.
    private void CatchUp()
    {
        var count = missed.Count;
        if (missed.HasAny && count != missedAtWake)
            RequestSync(NotReadyReason!);
        missedAtWake = count;
    }
}
