using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Pages;

/// <summary>Finds the last updates of live blogs for their cards. A post does not change its article.</summary>
internal static class LiveBlogUpdates
{
    // Each costs a query, and newsrooms forget to end their live blogs.
    private const int MostOnPage = 5;

    /// <summary>The time of the last change of the first running live blogs among the articles, by id.</summary>
    public static async Task<IReadOnlyDictionary<string, DateTimeOffset>> FindAsync(
        IReadModel model,
        IEnumerable<Article> articles,
        CancellationToken cancellation
    )
    {
        var updates = articles
            .Where(article => article is { Kind: ArticleKind.Live, LiveEnded: null })
            .DistinctBy(blog => blog.Id)
            .Take(MostOnPage)
            .Select(async blog =>
            {
                var posts = await model.ListPostsAsync(blog.Id, null, 1, 1, cancellation);
                return (blog.Id, posts.LastChange > blog.Updated ? posts.LastChange.Value : blog.Updated);
            });
        return (await Task.WhenAll(updates)).ToDictionary();
    }
}
