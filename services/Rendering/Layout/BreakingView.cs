using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Sponsors;

namespace Broadsheet.Rendering.Layout;

/// <summary>
/// The bar with breaking news below the navigation. It is an open <c>dialog</c> with a form that closes it, which needs
/// no script. Its own script keeps it closed on later pages.
/// </summary>
internal static class BreakingView
{
    private static readonly string Script = EmbeddedAssets.ReadText("breaking.js");

    /// <summary>The script behind the bar.</summary>
    public static SafeHtml ScriptElement { get; } = SafeHtml.FromTrusted($"<script>{Script}</script>");

    /// <summary>Hash of the script for the Content-Security-Policy: <c>sha256-…</c></summary>
    public static string ScriptHash { get; } = InlineStyle.HashOf(Script);

    /// <summary>The article that the bar of a page shows. An article's own page has no bar about it.</summary>
    public static Article? FindArticle(PageContext context, WebPage page) =>
        context.Breaking is { } article && article.Path != page.Path ? article : null;

    /// <summary>Renders the bar; empty if there are no breaking news.</summary>
    public static SafeHtml Render(PageContext context, WebPage page)
    {
        if (FindArticle(context, page) is not { } article)
            return SafeHtml.None;
        var strings = page.Strings;
        var (language, close) = (PageLayout.LangAttributes(article.Language, strings), strings.Close);
        return SafeHtml.Format(
            $"""

            <dialog class="breaking" id="{article.Id}" aria-label="{strings.Breaking}" open>
            <b>{strings.Breaking}</b> <a href="{article.Path}"{language}>{article.LabelHeadline(strings)}</a>
            <form method="dialog"><button aria-label="{close}">×</button></form>
            </dialog>{ScriptElement}
            """
        );
    }
}
