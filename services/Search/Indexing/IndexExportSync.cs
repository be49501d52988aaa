using System.Runtime.ExceptionServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Search.Engines;
using MassTransit;

namespace Broadsheet.Search.Indexing;

/// <summary>
/// Keeps the index equal to the articles in Storage. Each engine has its own place for the checkpoint.
/// </summary>
internal abstract partial class IndexExportSync(
    ISearchEngine engine,
    MissedEvents missed,
    IBus bus,
    FollowerContext context,
    ILogger logger
) : ExportSync("search-catch-up", context, logger)
{
    protected MissedEvents Missed => missed;

    /// <summary>The reason why the index must not answer searches, or null.</summary>
    public virtual string? Problem => null;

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

    /// <summary>
    /// Sends receipts once searches find the versions, also if the index already had them or newer ones. A batch shares
    /// one refresh.
    /// </summary>
    protected override async Task ApplyAsync(IReadOnlyList<ArticlePublished> changes, CancellationToken cancellation)
    {
        IReadOnlyList<Article> versions = [.. changes.Select(change => change.Article)];
        IReadOnlyList<WriteResult> results = [];
        var isIndexed = await missed.TryIndexAsync(
            async limit =>
            {
                results = await engine.WriteAsync(versions, rewrite: false, limit);
                await engine.WaitUntilVisibleAsync(limit);
            },
            isRemoval: versions.Any(article => article.Status == ArticleStatus.Withdrawn),
            cancellation
        );
        if (!isIndexed)
            return;
        foreach (var change in changes)
        {
            SiteMetrics.RecordNewest("index", change.StoredAt);
            SiteMetrics.RecordStep("indexed", change.StoredAt, Context.Time.Now());
        }
        var indexed = versions.Zip(results).Where(write => write.Second.Error is null);
        await Context.Bus.WaitUnlessStalledAsync(
            SendReceiptsAsync([.. indexed.Select(write => (write.First, write.Second.Version))], cancellation)
        );
        // The other articles are indexed anyway. The exception makes the bus retry the whole batch.
        if (results.FirstOrDefault(result => result.Error is not null).Error is { } failure)
            ExceptionDispatchInfo.Throw(failure);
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
            Logger
        );
        // After missed events, versions that the index already has may lack their receipts too.
        var added = written
            .Where(write => write.IsNew || missed.HasAny)
            .Select(write => (write.Article, write.Article.Version))
            .ToList();
        await engine.WaitUntilVisibleAsync(cancellation);
        SiteMetrics.RecordNewest("index", batch.Max(published => published.StoredAt));
        // While the broker is down, takedowns arrive only this way, so the next run must not wait for it.
        if (!rebuilding)
            await Context.Bus.WaitWhileConnectedAsync(SendReceiptsAsync(added, cancellation));
    }

    private async Task SendReceiptsAsync(List<(Article Article, int Version)> indexed, CancellationToken cancellation)
    {
        var now = Context.Time.Now();
        var receipts = indexed.ConvertAll(write => new ArticleIndexed
        {
            ArticleId = write.Article.Id,
            Version = write.Version,
            IndexedAt = now,
        });
        await bus.PublishEventsAsync(receipts, null, cancellation);
        var withdrawn = WithdrawnVersion.Find(indexed.Select(write => write.Article));
        await RemovalReceipts.PublishAsync(bus, SearchService.ServiceName, withdrawn, now, cancellation);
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
