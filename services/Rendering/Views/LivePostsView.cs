using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Views;

/// <summary>The posts of a live blog, on the page of its article.</summary>
internal static class LivePostsView
{
    private const int TitleLength = 80;

    /// <summary>The stylesheet of pages with posts.</summary>
    public static InlineStyle Style { get; } = InlineStyle.Create(EmbeddedAssets.ReadText("posts.css"));

    /// <summary>
    /// Whether the page has a place for posts. An open live blog has one before its first post, which open pages then
    /// put there.
    /// </summary>
    public static bool IsShown(Article article, LivePostList list) =>
        !list.IsEmpty || article is { Kind: ArticleKind.Live, LiveEnded: null };

    /// <summary>Key events, the pinned post, the posts of the page, and links to newer and older ones.</summary>
    public static SafeHtml Render(
        Article article,
        LivePostList list,
        SiteOptions site,
        UiStrings strings,
        EmbedView? embeds = null
    )
    {
        if (!IsShown(article, list))
            return SafeHtml.None;
        var pinned = list.Pinned is { } post ? RenderPost(article, post, site, strings, embeds) : SafeHtml.None;
        var onPage = list.Posts.Append(list.Pinned).OfType<LivePost>().Select(post => post.Id).ToHashSet();
        var events = list.KeyEvents.Select(post => new
        {
            Url = onPage.Contains(post.Id) ? "#post-" + post.Id : GetPath(article, post),
            Time = TimeElement.RenderLocalClock(post.Published, strings),
            Title = GetTitle(post),
        });
        var newer = list.IsFirstPage ? null : article.Path;
        var older = list.Next is { } next ? GetPath(article, next) : null;
        return Component.Render(
            "posts",
            strings,
            new
            {
                list.IsEmpty,
                NewPosts = JsonSerializer.Serialize(strings.Catalog.Export("newPosts"), JsonDefaults.Options),
                list.IsFirstPage,
                pinned,
                older,
                Events = events.ToList(),
                Posts = SafeHtml.Join(list.Posts.Select(post => RenderPost(article, post, site, strings, embeds))),
                Pagination = ListView.PageLinks(newer, older, strings.Newer, strings.Older, strings),
                Script = PageScript.Posts.Path,
                strings.NumberingSystem,
            }
        );
    }

    /// <summary>A link to the newest post of a running live blog, which on a phone is below the first screen.</summary>
    public static SafeHtml RenderNewest(Article article, LivePostList list, UiStrings strings) =>
        article.LiveEnded is null && !article.IsRetracted() && list is { IsFirstPage: true, Posts: [var post, ..] }
            ? Component.Render(
                "newest-post",
                strings,
                new
                {
                    post.Id,
                    Time = new TimeModel(post.Published, strings),
                    Title = GetTitle(post),
                }
            )
            : SafeHtml.None;

    /// <summary>A post. Open pages get the same markup when it changes.</summary>
    public static SafeHtml RenderPost(
        Article article,
        LivePost post,
        SiteOptions site,
        UiStrings strings,
        EmbedView? embeds = null
    )
    {
        var body = BodyView.WithRelativeLinks(PaidLinks.Mark(post.Body, article, site), site);
        var pictures = post
            .Pictures.Where(PictureView.HasOwnCopy)
            .Select(picture => MediaView.Figure(picture, strings, isLead: false));
        var names = post.Bylines.Select(byline => SafeHtml.Format($"<bdi>{byline.Name}</bdi>"));
        return Component.Render(
            "post",
            strings,
            new
            {
                post,
                Url = GetPath(article, post),
                Time = new TimeModel(post.Published, strings),
                Milliseconds = post.Published.ToUnixTimeMilliseconds(),
                Body = BodyView.Render(body, strings, post.Pictures, article.Language, embeds),
                Pictures = SafeHtml.Join(pictures),
                Names = strings.JoinNames([.. names]),
            }
        );
    }

    /// <summary>The post's own address.</summary>
    public static string GetPath(Article article, LivePost post) => ArticleAddress.GetPostPath(article.Path!, post.Id);

    /// <summary>The title of a post, or the beginning of its text.</summary>
    public static string GetTitle(LivePost post) => post.Headline ?? BodyView.Excerpt(post.Body, TitleLength);
}
