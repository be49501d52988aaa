namespace Broadsheet.Search.Language;

/// <summary>
/// Lucene's stemmer removes one prefix of an Arabic word. A conjunction can stand before another, as in وبالمدرسة, "and
/// at the school".
/// </summary>
internal static class ArabicPrefixes
{
    // Fewer letters are more likely a word of their own, such as وكالات, "agencies".
    private const int ShortestRest = 3;

    private static readonly string[] PrepositionsWithArticle = ["بال", "كال", "لل"];

    /// <summary>The stem of an exact word without its stacked prefixes; null if it has none.</summary>
    public static TextToken? FindStem(string language, TextToken word)
    {
        if (language != "ar" || word.Term is not ['و' or 'ف', .. var rest])
            return null;
        var isStacked = PrepositionsWithArticle.Any(prefix =>
            rest.StartsWith(prefix, StringComparison.Ordinal) && rest.Length >= prefix.Length + ShortestRest
        );
        return isStacked && TextAnalyzer.Analyze(language, rest) is [var stem] ? word with { Term = stem.Term } : null;
    }
}
