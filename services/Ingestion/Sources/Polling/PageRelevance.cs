using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Checks whether a fetched page has the text of a feed's item. Some sites answer with a consent page, a sign-in page
/// or a captcha, which may have more text than the item.
/// </summary>
internal static partial class PageRelevance
{
    private const int MaxWords = 60;

    // With fewer words the check is unreliable, because the page may have another headline.
    private const int MinWords = 3;
    private const double MinShare = 0.2;

    /// <summary>Whether enough of the item's words are on the page. True if the item has too few words.</summary>
    public static bool Matches(ArticleDraft item, ArticleDraft page)
    {
        var words = Word()
            .Matches($"{item.Headline} {item.Standfirst} {HtmlCleaner.ExtractText(item.Body)}")
            .Take(MaxWords)
            .Select(match => match.Value)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToList();
        if (words.Count < MinWords)
            return true;
        var text = $"{page.Headline} {page.Standfirst} {HtmlCleaner.ExtractText(page.Body)}";
        return words.Count(word => text.Contains(word, StringComparison.OrdinalIgnoreCase)) >= MinShare * words.Count;
    }

    // Shorter words are in every text. In scripts without spaces, two letters count as a word.
    [GeneratedRegex(
        @"[\p{IsCJKUnifiedIdeographs}\p{IsHiragana}\p{IsKatakana}\p{IsThai}]{2}|[\p{L}\p{M}\p{Nd}]{5,40}",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Word();
}
