using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Pages;

/// <summary>Finds the last updates of live blogs for their cards. A post does not change its article.</summary>
internal static class LiveBlogUpdates
{
    // Each costs a query, and newsrooms forget to end their live blogs.
    private const int MostOnPage = 5;
    private const int MostPosts = 3;

    /// <summary>The last changes of the first running live blogs among the articles, by id.</summary>
    public static async Task<IReadOnlyDictionary<string, LiveBlogUpdate>> FindAsync(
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
                var posts = await model.ListPostsAsync(blog.Id, null, MostPosts, MostPosts, cancellation);
                var time = posts.LastChange > blog.Updated ? posts.LastChange.Value : blog.Updated;
                return (blog.Id, new LiveBlogUpdate(time, ChoosePosts(blog, posts)));
            });
        return (await Task.WhenAll(updates)).ToDictionary();
    }

    private static List<LivePost> ChoosePosts(Article blog, LivePostList list)
    {
        if (blog.IsRetracted() || blog.RestrictedTo is not null)
            return [];
        var posts = list.KeyEvents.Count > 0 ? list.KeyEvents : list.Posts.Append(list.Pinned).OfType<LivePost>();
        return
        [
            .. posts
                .Where(post => LivePostsView.GetTitle(post) != "")
                .OrderByDescending(post => post.Published)
                .Take(MostPosts),
        ];
    }
}
