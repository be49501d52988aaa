using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;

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
            Model = new ListModel
            {
                Kind = "most_read",
                Title = context.Strings.MostRead,
                IsRanking = true,
                Cards = CardView.Create(articles, context, CardStyle.Row),
            },
        };

    public static List<LinkModel> ListHeadlines(PageContext context, UiStrings strings, int most) =>
        [.. context.MostRead.Take(most).Select(article => LinkView.ForHeadline(article, strings))];
}
