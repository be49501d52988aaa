using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Search.Engines;
using MassTransit;

namespace Broadsheet.Search.Indexing;

/// <summary>
/// Synchronises the index with the export of Storage. Each engine has its own place for the checkpoint.
/// </summary>
internal abstract partial class IndexExportSync(
    ISearchEngine engine,
    IBus bus,
    IHttpClientFactory clients,
    BusConnectionMonitor connectionMonitor,
    TimeProvider time,
    ILogger logger
) : ExportSync<ArticlePublished>(clients, connectionMonitor, time, logger)
{
    private readonly BusConnectionMonitor connectionMonitor = connectionMonitor;
    private readonly TimeProvider time = time;
    private readonly ILogger logger = logger;

    /// <summary>The reason why the index must not answer searches, or null.</summary>
    public virtual string? Problem => null;

    /// <summary>Whether versions that the index already has get receipts too, because theirs may be missing.</summary>
    protected virtual bool ConfirmsAll => false;

    /// <summary>Reads all articles into the index again.</summary>
    public virtual void BeginRebuild(RebuildRequested request) => RequestRebuild(request);

    /// <summary>Writes lines of the export. An article that cannot be indexed is logged, and stops no other.</summary>
    public static async Task<List<(Article Article, bool IsNew)>> WriteAsync(
        IReadOnlyList<ArticlePublished> batch,
        Func<IReadOnlyList<Article>, Task<IReadOnlyList<WriteResult>>> writeArticles,
        Func<IReadOnlyList<LivePost>, Task> writePosts,
        ILogger logger
    )
    {
        var written = new List<(Article, bool)>();
        foreach (var (line, result) in batch.Zip(await writeArticles([.. batch.Select(line => line.Article)])))
        {
            try
            {
                if (result.Error is { } error)
                    Log.Unreadable(logger, line.Article.Id, error);
                else
                    written.Add((line.Article, result.IsNew));
                if (line.Posts is { Count: > 0 } posts)
                    await writePosts(posts);
            }
            catch (Exception exception)
                when (exception
                        is not (
                            IOException
                            or ObjectDisposedException
                            or EngineUnavailableException
                            or OperationCanceledException
                        )
                )
            {
                Log.Unreadable(logger, line.Article.Id, exception);
            }
        }
        return written;
    }

    /// <inheritdoc />
    protected override async Task ApplyBatchAsync(
        IReadOnlyList<ArticlePublished> batch,
        bool rebuilding,
        CancellationToken cancellation
    )
    {
        var written = await WriteAsync(
            batch,
            articles => engine.WriteAsync(articles, rewrite: rebuilding, cancellation),
            posts => engine.WritePostsAsync(posts, cancellation),
            logger
        );
        var added = written.Where(write => write.IsNew || ConfirmsAll).Select(write => write.Article).ToList();
        await engine.WaitUntilVisibleAsync(cancellation);
        SiteMetrics.RecordNewest("index", batch.Max(published => published.StoredAt));
        // While the broker is down, takedowns arrive only this way, so the next run must not wait for it.
        if (!rebuilding)
            await connectionMonitor.WaitWhileConnectedAsync(SendReceiptsAsync(added, cancellation));
    }

    private async Task SendReceiptsAsync(List<Article> added, CancellationToken cancellation)
    {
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

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "Article {Id} cannot be indexed and will be missing from search results"
        )]
        public static partial void Unreadable(ILogger logger, string id, Exception exception);
    }
}
