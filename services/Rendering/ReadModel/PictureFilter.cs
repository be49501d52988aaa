using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The read model with <see cref="PictureRules"/> and the site's present address applied to all that it returns, so
/// that no page or feed can forget them. What is stored and cached below it stays as Storage sent it.
/// </summary>
internal sealed class PictureFilter(
    [FromKeyedServices(PictureFilter.StoredKey)] IReadModel stored,
    PictureRules rules,
    IOptions<SiteOptions> site
) : IReadModel
{
    /// <summary>The key under which the unfiltered model is registered.</summary>
    public const string StoredKey = "stored read model";

    public event Action? Emptied
    {
        add => stored.Emptied += value;
        remove => stored.Emptied -= value;
    }

    public async Task<Article?> FindAsync(string id, CancellationToken cancellation) =>
        await stored.FindAsync(id, cancellation) is { } article ? Apply(article) : null;

    public async Task<(Article? Article, IReadOnlyList<Article> Others)> FindAsync(
        string id,
        IReadOnlyList<string> others,
        CancellationToken cancellation
    )
    {
        var found = await stored.FindAsync(id, others, cancellation);
        return (found.Article is null ? null : Apply(found.Article), Apply(found.Others));
    }

    public async Task<IReadOnlyList<Article>> FindAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        Apply(await stored.FindAsync(ids, cancellation));

    public async Task<IReadOnlyList<Article>> ListArticlesAsync(
        string list,
        int skip,
        int take,
        bool bodies,
        CancellationToken cancellation
    ) => Apply(await stored.ListArticlesAsync(list, skip, take, bodies, cancellation));

    public async Task<IReadOnlyList<Article>> ListCorrectedAsync(
        string list,
        int skip,
        int take,
        CancellationToken cancellation
    ) => Apply(await stored.ListCorrectedAsync(list, skip, take, cancellation));

    public async Task<IReadOnlyList<Article>> ListAdjacentAsync(
        string list,
        Article article,
        bool isNewer,
        int take,
        CancellationToken cancellation
    ) => Apply(await stored.ListAdjacentAsync(list, article, isNewer, take, cancellation));

    public async Task<HomeContent> GetHomeContentAsync(
        string address,
        int take,
        Func<IReadOnlyList<Section>, IReadOnlyList<(string List, int Take)>> choose,
        CancellationToken cancellation
    )
    {
        var content = await stored.GetHomeContentAsync(address, take, choose, cancellation);
        return content with { Lists = [.. content.Lists.Select(Apply)] };
    }

    public async Task<IReadOnlyList<Article>> ListPublishedAsync(
        DateTimeOffset from,
        DateTimeOffset to,
        int skip,
        int take,
        CancellationToken cancellation
    ) => Apply(await stored.ListPublishedAsync(from, to, skip, take, cancellation));

    public async Task<LivePost?> FindPostAsync(string id, CancellationToken cancellation) =>
        await stored.FindPostAsync(id, cancellation) is { } post ? ApplyToPost(post) : null;

    public async Task<LivePostList> ListPostsAsync(
        string articleId,
        LivePost? first,
        int take,
        int keyEvents,
        CancellationToken cancellation
    )
    {
        var list = await stored.ListPostsAsync(articleId, first, take, keyEvents, cancellation);
        return list with
        {
            Pinned = list.Pinned is null ? null : ApplyToPost(list.Pinned),
            KeyEvents = [.. list.KeyEvents.Select(ApplyToPost)],
            Posts = [.. list.Posts.Select(ApplyToPost)],
        };
    }

    public Task<IReadOnlyList<StoredVersion>> StoreAsync(
        IReadOnlyList<ArticlePublished> versions,
        CancellationToken cancellation,
        bool rewrite = false
    ) => stored.StoreAsync(versions, cancellation, rewrite);

    public Task<int> CountArticlesAsync(string list, CancellationToken cancellation) =>
        stored.CountArticlesAsync(list, cancellation);

    public Task<IReadOnlyList<int>> CountArticlesAsync(IReadOnlyList<string> lists, CancellationToken cancellation) =>
        stored.CountArticlesAsync(lists, cancellation);

    public async Task<IReadOnlyList<Article?>> FindNewestAsync(
        IReadOnlyList<string> lists,
        CancellationToken cancellation
    ) =>
        [
            .. (await stored.FindNewestAsync(lists, cancellation)).Select(newest =>
                newest is null ? null : Apply([newest])[0]
            ),
        ];

    public Task<IReadOnlyList<(string List, int Count)>> CountListsAsync(
        string prefix,
        CancellationToken cancellation
    ) => stored.CountListsAsync(prefix, cancellation);

    public Task<Section?> FindSectionAsync(string address, CancellationToken cancellation) =>
        stored.FindSectionAsync(address, cancellation);

    public Task<IReadOnlyList<Section>> ListSectionsAsync(CancellationToken cancellation) =>
        stored.ListSectionsAsync(cancellation);

    public Task<IReadOnlyList<Section>> ListSubsectionsAsync(
        string address,
        int take,
        CancellationToken cancellation
    ) => stored.ListSubsectionsAsync(address, take, cancellation);

    public Task<IReadOnlyList<Section>> ListNavigationAsync(string address, int take, CancellationToken cancellation) =>
        stored.ListNavigationAsync(address, take, cancellation);

    public Task<IReadOnlyList<MonthSummary>> ListMonthsAsync(CancellationToken cancellation) =>
        stored.ListMonthsAsync(cancellation);

    public Task StorePostsAsync(IReadOnlyList<LivePost> posts, CancellationToken cancellation, bool rewrite = false) =>
        stored.StorePostsAsync(posts, cancellation, rewrite);

    public Task DeletePostsAsync(string articleId, CancellationToken cancellation) =>
        stored.DeletePostsAsync(articleId, cancellation);

    public Task<DateTimeOffset?> GetCheckpointAsync(CancellationToken cancellation) =>
        stored.GetCheckpointAsync(cancellation);

    public Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation) =>
        stored.SaveCheckpointAsync(asOf, cancellation);

    public Task<string?> GetProgressAsync(CancellationToken cancellation) => stored.GetProgressAsync(cancellation);

    public Task SaveProgressAsync(string? progress, CancellationToken cancellation) =>
        stored.SaveProgressAsync(progress, cancellation);

    private IReadOnlyList<Article> Apply(IReadOnlyList<Article> articles) => [.. articles.Select(Apply)];

    private Article Apply(Article article)
    {
        var shown = RecordingUrls.Apply(site.Value, rules.Apply(site.Value.GetAddresses().Links.Update(article)));
        // Apart from the teaser, or a members' picture would take the place of a lead whose right has ended.
        return article.Restricted is null
            ? shown
            : shown with
            {
                Restricted = Paywall.Split(Apply(Paywall.Join(article))).Restricted,
            };
    }

    private LivePost ApplyToPost(LivePost post)
    {
        post = site.Value.GetAddresses().Links.Update(post);
        var (body, pictures) = rules.Apply(post.Body, post.Pictures);
        return ReferenceEquals(pictures, post.Pictures) ? post : post with { Body = body, Pictures = pictures };
    }
}
