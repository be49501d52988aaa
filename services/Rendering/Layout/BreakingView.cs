using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Layout;

/// <summary>
/// The bar with breaking news below the navigation. It is an open <c>dialog</c> with a form that closes it, which needs
/// no script. Its own script keeps it closed on later pages.
/// </summary>
internal static class BreakingView
{
    /// <summary>Number of the newest stories with urgency 1 in which the last marking is sought.</summary>
    public const int Candidates = 50;

    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(6);

    private static readonly string Script = EmbeddedAssets.ReadText("breaking.js");

    /// <summary>The script behind the bar.</summary>
    public static SafeHtml ScriptElement { get; } = SafeHtml.FromTrusted($"<script>{Script}</script>");

    /// <summary>Hash of the script for the Content-Security-Policy: <c>sha256-…</c></summary>
    public static string ScriptHash { get; } = InlineStyle.HashOf(Script);

    /// <summary>The story that was marked last; null if that is too long ago.</summary>
    public static Article? Choose(IEnumerable<Article> candidates, DateTimeOffset now)
    {
        return candidates.Where(article => now - GetTime(article) < MaxAge && article.MayBePromoted()).MaxBy(GetTime);

        static DateTimeOffset GetTime(Article article) => article.BreakingSince ?? article.FirstPublished;
    }

    /// <summary>The article that the bar of a page shows. An article's own page has no bar about it.</summary>
    public static Article? FindArticle(PageContext context, WebPage page) =>
        context.Breaking is { } article && article.Path != page.Path ? article : null;

    /// <summary>Renders the bar; empty if there are no breaking news.</summary>
    public static SafeHtml Render(PageContext context, WebPage page)
    {
        if (FindArticle(context, page) is not { } article)
            return SafeHtml.None;
        var link = LinkView.ForHeadline(article, page.Strings);
        return Component.Render(
            "breaking",
            page.Strings,
            new
            {
                article.Id,
                link,
                ScriptElement,
            }
        );
    }
}
