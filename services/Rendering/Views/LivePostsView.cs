using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Site;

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
        return SafeHtml.Format(
            $"""
            <section class="posts"{(list.IsEmpty ? SafeHtml.FromTrusted(" hidden") : SafeHtml.None)}>
            {KeyEvents(article, list, strings)}<h2{PageLayout.LangAttributes(strings.Language)}>{strings.Latest}</h2>
            <div data-pinned>{pinned}</div>
            <div data-posts="{(list.IsFirstPage ? "first" : "later")}"{(
                list.Next is null ? SafeHtml.None : SafeHtml.FromTrusted(" data-more")
            )}>
            {list.Posts.Select(post => RenderPost(article, post, site, strings, embeds))}</div>
            {ListView.PageLinks(
                list.IsFirstPage ? null : article.Path,
                list.Next is { } next ? GetPath(article, next) : null,
                strings.Newer,
                strings.Older,
                strings
            )}</section>
            {PageScript.PostsElement(strings)}
            """
        );
    }

    /// <summary>A post. Open pages get the same markup when it changes.</summary>
    public static SafeHtml RenderPost(
        Article article,
        LivePost post,
        SiteOptions site,
        UiStrings strings,
        EmbedView? embeds = null
    )
    {
        var mark =
            post.IsPinned ? strings.Pinned
            : post.IsKeyEvent ? strings.KeyEvent
            : null;
        var title = post.Headline is null ? SafeHtml.None : SafeHtml.Format($"<h3>{post.Headline}</h3>\n");
        var pictures = post
            .Pictures.Where(PictureView.HasOwnCopy)
            .Select(picture => MediaView.Figure(picture, strings, isLead: false));
        return SafeHtml.Format(
            $"""
            <article class="post" id="post-{post.Id}" data-revision="{post.Revision}" data-time="{FormatMilliseconds(
                post.Published
            )}"{(post.IsPinned ? SafeHtml.FromTrusted(" data-top") : SafeHtml.None)}>
            <p class="meta"{PageLayout.LangAttributes(strings.Language)}>{(
                mark is null ? SafeHtml.None : SafeHtml.Format($"<b class=\"kind\">{mark}</b> ")
            )}<a href="{GetPath(article, post)}">{CardView.Time(post.Published, strings, exact: true)}</a></p>
            {title}<div class="body">{BodyView.Render(
                BodyView.WithRelativeLinks(PaidLinks.Mark(post.Body, article, site), site),
                strings,
                post.Pictures,
                article.Language,
                embeds
            )}</div>
            {pictures}{Authors(post, strings)}</article>

            """
        );
    }

    /// <summary>The post's own address.</summary>
    public static string GetPath(Article article, LivePost post) => ArticleAddress.GetPostPath(article.Path!, post.Id);

    /// <summary>The title of a post, or the beginning of its text.</summary>
    public static string GetTitle(LivePost post) => post.Headline ?? BodyView.Excerpt(post.Body, TitleLength);

    private static SafeHtml KeyEvents(Article article, LivePostList list, UiStrings strings)
    {
        if (list.KeyEvents.Count == 0)
            return SafeHtml.None;
        var onPage = list.Posts.Append(list.Pinned).OfType<LivePost>().Select(post => post.Id).ToHashSet();
        var events = list.KeyEvents.Select(post =>
            SafeHtml.Format(
                $"""
                <li><a href="{GetLink(post)}">{CardView.LocalClock(post.Published, strings)} {GetTitle(post)}</a></li>

                """
            )
        );
        return SafeHtml.Format(
            $"""
            <nav class="key-events"><h2{PageLayout.LangAttributes(strings.Language)}>{strings.KeyEvents}</h2>
            <ol>{events}</ol></nav>

            """
        );

        string GetLink(LivePost post) => onPage.Contains(post.Id) ? "#post-" + post.Id : GetPath(article, post);
    }

    private static SafeHtml Authors(LivePost post, UiStrings strings) =>
        post.Bylines.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<p class=\"small\">{PageLayout.Fill(
                    strings.By,
                    "{names}",
                    strings.JoinNames([.. post.Bylines.Select(byline => SafeHtml.Format($"<bdi>{byline.Name}</bdi>"))])
                )}</p>\n"
            );

    private static string FormatMilliseconds(DateTimeOffset time) =>
        time.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture);
}
