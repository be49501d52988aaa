using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Site;
using Broadsheet.Web;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// The home page of a paper with few articles: all of them, each with standfirst and byline, in rows that are full.
/// </summary>
internal static class SmallFrontView
{
    private const int MostInRow = 3;

    private static readonly CardStyle Lead = new(CardParts.All | CardParts.Byline, PicturePlacement.WideFront, "lead");

    /// <summary>Renders the articles, the most important first.</summary>
    public static SafeHtml Render(IReadOnlyList<Article> articles, PageContext context)
    {
        var strings = context.Strings;
        if (articles is [])
            return SafeHtml.Format(
                $"""
                <div class="notice"><p>{strings.Empty}</p>
                <p><a href="/{ReservedPaths.Newsroom}" rel="nofollow">{strings.EmptyHelp}</a></p></div>
                """
            );
        var rows = SplitIntoRows([.. articles.Skip(1)]).Select(row => Row(row, context));
        return SafeHtml.Format(
            $"""
            <section class="few" aria-labelledby="front"><h2 class="unseen" id="front">{strings.TopStories}</h2>
            {CardView.Render(articles[0], context, Lead)}{rows}</section>
            """
        );
    }

    // Rows of two come first, so that no article is left alone in the last one.
    private static IEnumerable<List<Article>> SplitIntoRows(List<Article> articles)
    {
        for (var start = 0; start < articles.Count; )
        {
            var left = articles.Count - start;
            var count = left % MostInRow == 0 ? MostInRow : Math.Min(left, 2);
            yield return articles.GetRange(start, count);
            start += count;
        }
    }

    // A large picture beside a card without one would leave a blank, so a mixed row has thumbnails.
    private static SafeHtml Row(List<Article> row, PageContext context)
    {
        var isPictured = row.Count == MostInRow && row.TrueForAll(CardView.HasPicture);
        var style = Lead with { Class = null, Picture = isPictured ? PicturePlacement.Third : PicturePlacement.Row };
        var cards = row.Select(article => CardView.Render(article, context, style));
        return SafeHtml.Format($"<div class=\"tier{(isPictured ? " row" : "")}\">\n{cards}</div>\n");
    }
}
