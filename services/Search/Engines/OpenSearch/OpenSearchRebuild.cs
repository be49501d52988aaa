using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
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
    FollowerContext context,
    ILogger<OpenSearchRebuild> logger
) : ExportSync("search-rebuild", context, logger)
{
    // The time for which a process that has crashed keeps the work after its last batch.
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(30);

    private readonly string holder = Guid.NewGuid().ToString("N");

    /// <summary>None, because it follows no changes.</summary>
    public override TimeSpan? Lag => null;

    /// <summary>Lets another process go on at once.</summary>
    public override async Task ReleaseAsync(CancellationToken cancellation)
    {
        if (!monitor.IsRebuilding)
            return;
        await states.TryChangeAsync(
            address.NextAlias,
            state => state.Holder == holder ? state with { HeldUntil = default } : null,
            cancellation
        );
    }

    /// <summary>It has no consumer.</summary>
    protected override Task ApplyAsync(IReadOnlyList<ArticlePublished> changes, CancellationToken cancellation) =>
        Task.CompletedTask;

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
            Logger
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
                state => state.Holder == holder || state.HeldUntil < Context.Time.GetUtcNow() ? Hold(state) : null,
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

    private IndexState Hold(IndexState state) =>
        state with
        {
            Holder = holder,
            HeldUntil = Context.Time.GetUtcNow() + Lease,
        };
}
