using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Chooses what stands beside a lead story with a picture, so that the three columns of a front page are about equally
/// high. Heights are pixels on a wide screen, estimated from the lengths of the texts.
/// </summary>
internal static class FrontColumns
{
    private const int FewestBeside = 2;
    private const int FewestHeadlines = 6;
    private const int MostHeadlines = 10;

    // A list may end a headline lower than the lead.
    private const int Slack = 50;

    // Each of them is worth this much difference in height. A third picture is worth nothing.
    private const int WorthOfArticle = 50;
    private const int WorthOfPicture = 100;
    private const int WorthOfSecondPicture = 20;

    // Space between two articles, the line of the section and that of the age.
    private const int AroundCard = 76;
    private const int PictureBeside = 166;
    private const int AroundLead = 395;

    /// <summary>
    /// The articles beside the lead, which are the first of <paramref name="candidates"/>, and whether each is shown
    /// with its picture or, if it has none, its standfirst. One that <paramref name="needsPicture"/> always is.
    /// </summary>
    public static IReadOnlyList<(Article Article, bool IsFull)> ChooseBeside(
        IReadOnlyList<Article> candidates,
        int height,
        Func<Article, bool> needsPicture
    )
    {
        var needed = candidates.Select((article, place) => needsPicture(article) ? 1 << place : 0).Sum();
        var (best, bestForms, bestCount) = (int.MaxValue, 0, 0);
        for (var count = Math.Min(FewestBeside, candidates.Count); count <= candidates.Count; count++)
        for (var forms = 0; forms < 1 << count; forms++)
        {
            if ((needed & ~forms & ((1 << count) - 1)) != 0)
                continue;
            var (total, pictures) = (0, 0);
            for (var place = 0; place < count; place++)
            {
                var isFull = (forms >> place & 1) == 1;
                total += EstimateBeside(candidates[place], isFull);
                pictures += isFull && CardView.HasPicture(candidates[place]) ? 1 : 0;
            }
            var cost =
                Math.Abs(total - height)
                - count * WorthOfArticle
                - (pictures > 0 ? WorthOfPicture : 0)
                - (pictures > 1 ? WorthOfSecondPicture : 0);
            if (cost < best)
                (best, bestForms, bestCount) = (cost, forms, count);
        }
        return [.. candidates.Take(bestCount).Select((article, place) => (article, (bestForms >> place & 1) == 1))];
    }

    /// <summary>The number of latest headlines that fill a column of this height.</summary>
    public static int CountHeadlines(IEnumerable<Article> latest, int height, Func<int, bool> beginsDay)
    {
        var (count, total) = (0, 30);
        foreach (var article in latest.Take(MostHeadlines))
        {
            total += 12 + 19 * CountLines(article.Headline, 29) + (beginsDay(count) ? 20 : 0);
            if (total > height + Slack && count >= FewestHeadlines)
                break;
            count++;
        }
        return count;
    }

    /// <summary>Height of the lead story with the headlines below it.</summary>
    public static int EstimateLead(Article lead, IReadOnlyList<Article> sublinks) =>
        AroundLead
        + 46 * CountLines(lead.Headline, 26)
        + 27 * CountLines(lead.Standfirst, 62)
        + (
            sublinks.Count == 0
                ? 0
                : 30 + 21 * sublinks.Max(link => CountLines(link.Headline, sublinks.Count > 2 ? 17 : 29))
        );

    /// <summary>Height of an article beside the lead.</summary>
    public static int EstimateBeside(Article article, bool isFull) =>
        AroundCard
        + 23 * CountLines(article.Headline, 27)
        + (
            !isFull ? 0
            : CardView.HasPicture(article) ? PictureBeside
            : 6 + 22 * CountLines(article.Standfirst, 33)
        );

    private static int CountLines(string? text, int lettersInLine) =>
        ((text?.Length ?? 0) + lettersInLine - 1) / lettersInLine;
}
