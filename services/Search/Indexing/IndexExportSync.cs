using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using MassTransit;

namespace Broadsheet.Search.Indexing;

/// <summary>
/// Synchronises the index with the export of Storage. The checkpoint is part of the commit of the index. So deleting
/// the folder also resets the checkpoint, and changes that a crash lost are newer than it and are read again.
/// </summary>
internal sealed partial class IndexExportSync(
    Lazy<ArticleIndex> index,
    IBus bus,
    IHttpClientFactory clients,
    BusConnectionMonitor connectionMonitor,
    TimeProvider time,
    ILogger<IndexExportSync> logger
) : ExportSync<ArticlePublished>(clients, connectionMonitor, time, logger)
{
    private readonly TimeProvider time = time;
    private readonly ILogger logger = logger;

    /// <inheritdoc />
    protected override Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation) =>
        Task.FromResult(index.Value.Checkpoint);

    /// <inheritdoc />
    protected override async Task ApplyBatchAsync(
        IReadOnlyList<ArticlePublished> batch,
        bool rebuilding,
        CancellationToken cancellation
    )
    {
        var added = batch
            .Select(published => published.Article)
            .Where(article => TryWrite(article.Id, () => index.Value.Write(article, rewrite: rebuilding).New))
            .ToList();
        foreach (var published in batch)
            if (published.Posts is { Count: > 0 } posts)
                TryWrite(published.Article.Id, () => index.Value.WritePosts(posts));
        await index.Value.WaitUntilVisibleAsync().WaitAsync(cancellation);
        SiteMetrics.RecordNewest("index", batch.Max(published => published.StoredAt));
        if (rebuilding)
            return;
        await bus.PublishEventsAsync(
            [
                .. added.Select(article => new ArticleIndexed
                {
                    ArticleId = article.Id,
                    Version = article.Version,
                    IndexedAt = time.Now(),
                }),
            ],
            null,
            cancellation
        );
        await RemovalReceipts.PublishAsync(
            bus,
            SearchService.ServiceName,
            WithdrawnVersion.Find(added),
            time.Now(),
            cancellation
        );
    }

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

    // An article that cannot be analysed must not stop the others.
    private bool TryWrite(string articleId, Func<bool> write)
    {
        try
        {
            return write();
        }
        catch (Exception exception) when (exception is not IOException and not ObjectDisposedException)
        {
            Log.Unreadable(logger, articleId, exception);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "Article {Id} cannot be indexed and will be missing from search results"
        )]
        public static partial void Unreadable(ILogger logger, string id, Exception exception);
    }
}
