using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Views;

/// <summary>The most read articles: a page of their own, and a list for other pages.</summary>
internal static class MostReadView
{
    /// <summary>Renders the page at <paramref name="path"/>.</summary>
    public static WebPage Render(PageContext context, string path, IReadOnlyList<Article> articles) =>
        new()
        {
            Strings = context.Strings,
            Title = context.Strings.MostRead,
            Path = path,
            Main = SafeHtml.Format(
                $"""
                <header class="heading">
                <h1>{context.Strings.MostRead}</h1>
                </header>
                <div class="cards rows ranked">
                {articles.Select(article => CardView.Render(article, context, CardStyle.Row))}</div>
                """
            ),
        };

    /// <summary>The headlines with their ranks; empty if there are none.</summary>
    public static SafeHtml Headlines(PageContext context, UiStrings strings, int most) =>
        context.MostRead.Count == 0
            ? SafeHtml.None
            : SafeHtml.Format(
                $"""
                <h2{PageLayout.LangAttributes(strings.Language)}><a href="{context.GetPath(ReservedPaths.MostRead)}">{strings.MostRead}</a></h2>
                <ol>{context.MostRead.Take(most).Select(article => SafeHtml.Format(
                    $"<li><a href=\"{article.Path}\"{PageLayout.LangAttributes(article.Language, strings)}>{article.LabelHeadline(strings)}</a></li>\n"
                ))}</ol>

                """
            );
}
