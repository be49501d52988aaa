using Broadsheet.Hosting.Followers;
using Broadsheet.Search.Indexing;
using MassTransit;

namespace Broadsheet.Search.Engines.Lucene;

/// <summary>
/// Keeps the checkpoint in the commit of the index. So deleting the folder also resets the checkpoint, and changes that
/// a crash lost are newer than it and are read again.
/// </summary>
internal sealed class LuceneExportSync(
    ISearchEngine engine,
    Lazy<ArticleIndex> index,
    MissedEvents missed,
    IBus bus,
    FollowerContext context,
    ILogger<IndexExportSync> logger
) : IndexExportSync(engine, missed, bus, context, logger)
{
    /// <inheritdoc />
    protected override Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation) =>
        Task.FromResult(index.Value.Checkpoint);

    /// <inheritdoc />
    protected override Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation)
    {
        index.Value.Commit(asOf);
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    protected override Task<string?> GetProgressAsync(CancellationToken cancellation) =>
        Task.FromResult(index.Value.Progress);

    /// <inheritdoc />
    protected override Task SaveProgressAsync(string? progress, CancellationToken cancellation)
    {
        index.Value.CommitProgress(progress);
        return Task.CompletedTask;
    }
}
