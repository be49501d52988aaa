using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// The home page of a paper with few articles: all of them, each with standfirst and byline, in rows that are full.
/// </summary>
internal static class SmallFrontView
{
    private const int MostInRow = 3;

    private static readonly CardStyle Lead = new(CardParts.All | CardParts.Byline, PicturePlacement.WideFront, "lead");

    /// <summary>Adds the articles, the most important first.</summary>
    public static HomeModel Arrange(HomeModel home, IReadOnlyList<Article> articles, PageContext context)
    {
        var rows = SplitIntoRows([.. articles.Skip(1)]).Select(row => CreateRow(row, context)).ToList();
        return home with
        {
            IsSmall = true,
            Top = [.. CardView.Create(articles.Take(1), context, Lead), .. rows.SelectMany(row => row.Cards)],
            Rows = rows,
        };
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
    private static BandModel CreateRow(List<Article> row, PageContext context)
    {
        var isPictured = row.Count == MostInRow && row.TrueForAll(CardView.HasPicture);
        var style = Lead with { Class = null, Picture = isPictured ? PicturePlacement.Third : PicturePlacement.Row };
        return new() { Layout = isPictured ? "row" : "lines", Cards = CardView.Create(row, context, style) };
    }
}
