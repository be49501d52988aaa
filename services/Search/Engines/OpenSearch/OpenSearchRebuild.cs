using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Search.Indexing;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Fills the next index from Storage's export and makes it the live one. One process holds a lease on that work. If it
/// stops, another resumes at the saved progress.
/// </summary>
internal sealed class OpenSearchRebuild(
    OpenSearchAddress address,
    OpenSearchMonitor monitor,
    OpenSearchIndexes indexes,
    IndexStateStore states,
    OpenSearchWriter writer,
    IHttpClientFactory clients,
    BusConnectionMonitor connectionMonitor,
    TimeProvider time,
    ILogger<OpenSearchRebuild> logger
) : ExportSync<ArticlePublished>(clients, connectionMonitor, time, logger)
{
    // The time for which a process that has crashed keeps the work after its last batch.
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(30);

    private readonly string holder = Guid.NewGuid().ToString("N");
    private readonly TimeProvider time = time;
    private readonly ILogger logger = logger;

    /// <summary>Stops, and lets another process go on at once.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        if (!monitor.IsRebuilding)
            return;
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(3), time);
        Task release = states.TryChangeAsync(
            address.NextAlias,
            state => state.Holder == holder ? state with { HeldUntil = default } : null,
            limit.Token
        );
        await release.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Waits until this process has an index to fill. That has no checkpoint, so all is read.</summary>
    protected override async Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation)
    {
        do await monitor.WaitForCheckAsync(cancellation);
        while (!monitor.IsRebuilding || !await TryTakeLeaseAsync(cancellation));
        return null;
    }

    /// <inheritdoc />
    protected override Task BeginFullReadAsync(bool isResumed, CancellationToken cancellation) =>
        ChangeAsync(state => state with { Articles = isResumed ? state.SavedArticles : 0 }, cancellation);

    /// <inheritdoc />
    protected override async Task ApplyBatchAsync(
        IReadOnlyList<ArticlePublished> batch,
        bool rebuilding,
        CancellationToken cancellation
    )
    {
        // Changes are the task of OpenSearchExportSync, which writes them into both indexes.
        if (!rebuilding)
            return;
        await IndexExportSync.WriteAsync(
            batch,
            articles => writer.WriteAsync(address.NextAlias, articles, rewrite: false, cancellation),
            posts => writer.WritePostsAsync(address.NextAlias, posts, cancellation),
            logger
        );
        await ChangeAsync(state => state with { Articles = state.Articles + batch.Count }, cancellation);
    }

    /// <inheritdoc />
    protected override async Task<string?> GetProgressAsync(CancellationToken cancellation) =>
        (await states.ReadAsync(address.NextAlias, cancellation)).Progress;

    /// <summary>Saves the progress. It needs no deleting, because it ends with the alias of its index.</summary>
    protected override Task SaveProgressAsync(string? progress, CancellationToken cancellation) =>
        progress is null
            ? Task.CompletedTask
            : ChangeAsync(state => state with { Progress = progress, SavedArticles = state.Articles }, cancellation);

    /// <inheritdoc />
    protected override async Task CompleteFullReadAsync(DateTimeOffset asOf, CancellationToken cancellation)
    {
        await ChangeAsync(state => state with { Checkpoint = asOf }, cancellation);
        await indexes.SwapAsync(cancellation);
        RequestSync("waiting for the next rebuild");
    }

    /// <inheritdoc />
    protected override Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation) =>
        Task.CompletedTask;

    private async Task<bool> TryTakeLeaseAsync(CancellationToken cancellation)
    {
        try
        {
            return await states.TryChangeAsync(
                address.NextAlias,
                state => state.Holder == holder || state.HeldUntil < time.GetUtcNow() ? Hold(state) : null,
                cancellation
            );
        }
        catch (EngineUnavailableException)
        {
            // The rebuild has just ended, or the monitor reports an outage.
            return false;
        }
    }

    // Every change renews the lease.
    private async Task ChangeAsync(Func<IndexState, IndexState> change, CancellationToken cancellation)
    {
        if (
            !await states.TryChangeAsync(
                address.NextAlias,
                state => state.Holder == holder ? Hold(change(state)) : null,
                cancellation
            )
        )
            throw new IOException("Another process has taken over the rebuild, or its index was deleted");
    }

    private IndexState Hold(IndexState state) => state with { Holder = holder, HeldUntil = time.GetUtcNow() + Lease };
}
