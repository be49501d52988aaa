using Broadsheet.Hosting;

namespace Broadsheet.Storage.Articles;

/// <summary>Warns of an article that was stored in the future.</summary>
internal sealed class ArticleClockCheck(IArticleStore store, TimeProvider time)
    : ClockCheck("article-clock", "An article was stored", time)
{
    protected override async Task<DateTimeOffset?> CheckAsync(DateTimeOffset now, CancellationToken stopping)
    {
        var newest = new ListPosition(DateTimeOffset.MaxValue, "", IsNewestFirst: true);
        return await store.ListAsync(ArticleSubset.All, newest, 1, now, stopping) is [var last] ? last.StoredAt : null;
    }
}
