using Broadsheet.Contracts;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Search.Engines;

namespace Broadsheet.Search.Indexing;

/// <summary>
/// Writes posts into the index. Each write costs as much as all posts of the live blog, so posts that arrive meanwhile
/// share the next one.
/// </summary>
internal sealed class LivePostIndexer(ISearchEngine engine, MissedEvents missed)
{
    private readonly RequestBatcher<LivePost> batcher = new(
        async (posts, cancellation) =>
        {
            await engine.WritePostsAsync(posts, cancellation);
            await engine.WaitUntilVisibleAsync(cancellation);
        }
    );

    /// <summary>Completes once searches find the post, or no longer find it, or it is left to the export.</summary>
    public Task IndexAsync(LivePost post, CancellationToken cancellation) =>
        missed.TryIndexAsync(
            limit => batcher.SubmitAsync(post, limit),
            isRemoval: post.Status == ArticleStatus.Withdrawn,
            cancellation
        );
}
