using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Members;
using Broadsheet.Site.Terms;

namespace Broadsheet.Rendering.Comments;

/// <summary>
/// The links to comments and to the contact form. They have no counts, so no comment changes their pages.
/// </summary>
internal static class CommentLinks
{
    public static Asset Script { get; } = PageScript.Load("comments.js");

    public static InlineStyle Style { get; } = InlineStyle.Create(EmbeddedAssets.ReadText("comments.css"));

    public static bool HasThread(Article article, CommentSettings settings, SiteOptions site) =>
        settings.Covers(SectionLimit.ToPath(article.Section), site);

    /// <summary>The place below an article's text, into which the script loads the thread.</summary>
    public static SafeHtml RenderBelow(Article article, PageContext context, UiStrings strings)
    {
        var settings = CommentSettings.Record.Read(context.Records);
        if (context.IsPreview || settings is { Enabled: false, Contact: false })
            return SafeHtml.None;
        var isTeaser = article.Restricted is not null;
        var hasThread = !isTeaser && HasThread(article, settings, context.Site);
        if (!hasThread && !settings.Contact)
            return SafeHtml.None;
        var contactUrl = new AccountVisit(context.Edition.Language, article.Id).GetUrl(CommentPaths.Contact);
        return Component.Render(
            "comments-links",
            strings,
            new
            {
                ThreadUrl = hasThread ? CommentPaths.GetThread(article.Id) : null,
                ErrorUrl = settings.Contact ? $"{contactUrl}&version={article.Version}" : null,
                article.Version,
                Script = Script.Path,
            }
        );
    }

    public static IEnumerable<LinkModel> ListInFooter(PageContext context, UiStrings strings)
    {
        if (CommentSettings.Record.Read(context.Records).Contact)
            yield return LinkView.Create(
                strings.Texts["commentsContact"],
                new AccountVisit(context.Edition.Language).GetUrl(CommentPaths.Contact),
                SafeHtml.Attribute("rel", "nofollow")
            );
    }

    /// <summary>Tells a reader who signs in to send a comment that it is not lost.</summary>
    public static SafeHtml RenderKept(AccountVisit visit, UiStrings strings) =>
        SafeHtml.If(visit is { Next: CommentPaths.AfterSignIn, Item: not null }, () =>
            Component.Render("comments-kept", strings, new { })
        );

    public static SafeHtml RenderInAccount(PageContext context)
    {
        if (!CommentSettings.Record.Read(context.Records).Enabled)
            return SafeHtml.None;
        var url = new AccountVisit(context.Edition.Language).GetUrl(CommentPaths.Own);
        return Component.Render("account-link", new { url, Label = context.Strings.Texts["commentsOwn"] });
    }
}
