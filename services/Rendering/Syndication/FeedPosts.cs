using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Syndication;

/// <summary>Reads the posts that feeds carry with a live blog.</summary>
internal static class FeedPosts
{
    private const int MostPerBlog = 20;

    /// <summary>The feed with the pinned and the latest posts of each live blog whose full text it may carry.</summary>
    public static async Task<FeedContent> AddAsync(FeedContent feed, IReadModel model, CancellationToken cancellation)
    {
        var lists = await Task.WhenAll(
            ListBlogs(feed).Select(blog => model.ListPostsAsync(blog.Id, null, MostPerBlog, 1, cancellation))
        );
        var posts = lists.SelectMany(list => list.Posts.Prepend(list.Pinned)).OfType<LivePost>();
        return feed with { Posts = posts.ToLookup(post => post.ArticleId) };
    }

    /// <summary>The tags by which a change of these posts evicts the feed.</summary>
    public static IEnumerable<string> GetTags(FeedContent feed) =>
        ListBlogs(feed).Select(blog => PageTags.ForPosts(blog.Id));

    private static IEnumerable<Article> ListBlogs(FeedContent feed) =>
        feed.Articles.Where(article =>
            article.Kind == ArticleKind.Live && feed.Syndication.MayCarryWhole(article.Source.Name)
        );
}
