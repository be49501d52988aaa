using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Stores posts of live blogs in the read model. Then all gateways drop the pages that show them, and open pages get
/// each post as markup: it is rendered once, however many pages are open.
/// </summary>
internal sealed class LivePostUpdater(
    IReadModel model,
    IBus bus,
    BusConnectionMonitor connection,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    /// <summary>
    /// Stores posts and publishes the change. Open pages are told only if it <paramref name="isNews"/>, and not when
    /// the model is rebuilt.
    /// </summary>
    public async Task UpdateAsync(
        IReadOnlyList<LivePost> posts,
        bool isNews,
        CancellationToken cancellation,
        Func<Task, Task>? waitForEvents = null
    )
    {
        if (posts.Count == 0)
            return;
        await model.StorePostsAsync(posts, cancellation, rewrite: !isNews);
        // A repeated event may bring a post that was withdrawn since, so open pages get the stored revision.
        if (isNews)
            posts = await Task.WhenAll(
                posts.Select(async post => await model.FindPostAsync(post.Id, cancellation) ?? post)
            );
        var articles = (
            await model.FindAsync([.. posts.Select(post => post.ArticleId).Distinct()], cancellation)
        ).ToDictionary(article => article.Id);
        // The event of a post may come after the erasure of its article.
        foreach (var erased in articles.Values.Where(article => article.IsErased()))
            await model.DeletePostsAsync(erased.Id, cancellation);
        var publishing = bus.PublishCancellableAsync(
            new PagesChanged
            {
                Tags = GetTags(posts),
                // Never served again, even while Rendering is down.
                Gone = GetTags(posts.Where(post => post.Status == ArticleStatus.Withdrawn)),
                Posts = isNews
                    ?
                    [
                        .. posts
                            .Where(post =>
                                articles.GetValueOrDefault(post.ArticleId) is { Status: ArticleStatus.Published }
                            )
                            .Select(post => CreateChange(articles[post.ArticleId], post)),
                    ]
                    : [],
                ChangedAt = time.Now(),
            },
            cancellation
        );
        await (waitForEvents ?? connection.WaitUnlessStalledAsync)(publishing);
    }

    private static IReadOnlyList<string> GetTags(IEnumerable<LivePost> posts) =>
        [.. posts.Select(post => PageTags.ForPosts(post.ArticleId)).Distinct()];

    private PostChange CreateChange(Article article, LivePost post)
    {
        var context = new PageContext(site.Value, [])
        {
            Edition = PublicationProfile.For(site.Value).EditionOf(article),
        };
        return new PostChange
        {
            ArticleId = article.Id,
            PostId = post.Id,
            Revision = post.Revision,
            Html =
                post.Status == ArticleStatus.Withdrawn
                    ? null
                    : Typography.BindHtml(
                        LivePostsView
                            .RenderPost(
                                article,
                                post,
                                site.Value,
                                context.FindStrings(article.Language) ?? context.Strings
                            )
                            .ToString()
                    ),
        };
    }
}
