using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.SavedText;

/// <summary>
/// Recognises a home page or section that was saved as text: many headlines, with no more than a teaser between them.
/// </summary>
internal static class SavedTextFront
{
    /// <summary>The reason why a page is refused that only leads to articles.</summary>
    public static readonly Problem Refusal = new(
        "The page is a list of headlines that lead to other pages, not an article. Send the pages that they "
            + "lead to, or add the site's feed as a source."
    );

    /// <summary>The reason why such a text goes to review. Without links it could be an article with a list.</summary>
    public const string Doubt = "The text looks like a list of headlines that lead to other pages, not an article.";

    private const int MinHeadlines = 10;
    private const int MinHeadlineWords = 4;

    // Columns, of which a wide letter has two.
    private const int MinHeadlineColumns = 20;

    // Between two headlines. Even a short article has more text.
    private const int MaxTeaserColumns = 250;

    /// <summary>Whether the lines are many headlines and no text but their teasers.</summary>
    public static bool IsSectionFront(IReadOnlyList<string> lines)
    {
        var headlines = new HashSet<string>();
        var textColumns = 0;
        foreach (var line in lines)
        {
            if (IsHeadline(line))
            {
                headlines.Add(line);
                textColumns = 0;
            }
            else if (
                SavedTextLines.IsSentence(line)
                && (textColumns += SavedTextLines.CountColumns(line)) > MaxTeaserColumns
            )
                return false;
        }
        return headlines.Count >= MinHeadlines;
    }

    // Results and lists have many numbers, and lines of verse end with a comma.
    private static bool IsHeadline(string line) =>
        SavedTextLines.CountColumns(line) >= MinHeadlineColumns
        && SavedTextLines.CountWords(line) >= MinHeadlineWords
        && !SavedTextLines.IsSentence(line)
        && !SavedTextLines.ListItem().IsMatch(line)
        && !line.EndsWith(',')
        && line.Count(char.IsDigit) * 10 < line.Length
        && BoilerplateClassifier.Classify(line) == BoilerplateClassifier.LineKind.None
        && SavedTextHead.ReadByline(line) is null;
}
