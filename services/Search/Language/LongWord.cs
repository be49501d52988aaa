using System.Collections.Frozen;

namespace Broadsheet.Search.Language;

/// <summary>
/// Long words of languages that write compounds as one word, or for which there are no rules of inflection. They are
/// indexed as they are and backwards, so that a reader finds them by their beginning and their end: Fußballstadion by
/// Fußball and by Stadion, ঢাকায় by ঢাকা.
/// </summary>
internal static class LongWord
{
    // Comes before a word that is written backwards. No word begins with it.
    private const char BackwardsMark = '<';

    // Shorter parts are in many words by chance. Other scripts need fewer letters for a word.
    private const int ShortestPart = 5;
    private const int ShortestPartOfOtherScripts = 4;
    private const int ShortestCompound = 8;
    private const int MaxLength = 60;
    private const char FirstOfOtherScripts = '\u0370',
        FirstIdeographic = '\u2e80';

    private static readonly FrozenSet<string> CompoundingLanguages =
    [
        "da",
        "de",
        "fi",
        "hu",
        "nb",
        "nl",
        "nn",
        "no",
        "sv",
    ];

    /// <summary>Whether the long words of a language are indexed.</summary>
    public static bool AppliesTo(string language) =>
        CompoundingLanguages.Contains(language) || language == TextAnalyzer.OtherLanguage;

    /// <summary>The terms for the long words of a folded text; none for languages that need none.</summary>
    public static IEnumerable<string> FindTerms(string language, string text)
    {
        if (!AppliesTo(language))
            return [];
        var writesCompounds = CompoundingLanguages.Contains(language);
        var words = TextAnalyzer
            .AnalyzeExact(text)
            .Select(token => token.Term)
            .Where(word =>
                word.Length <= MaxLength
                && word.Length > (writesCompounds ? ShortestCompound - 1 : GetShortestPart(word))
                && char.IsLetter(word[0])
                && word[0] < FirstIdeographic
            );
        return writesCompounds ? words.SelectMany(word => new[] { word, ToBackwards(word) }) : words;
    }

    /// <summary>The number of characters that a part needs to stand for longer words.</summary>
    public static int GetShortestPart(string word) =>
        word[0] < FirstOfOtherScripts ? ShortestPart : ShortestPartOfOtherScripts;

    /// <summary>The term for the end of a word.</summary>
    public static string ToBackwards(string word) => BackwardsMark + Reverse(word);

    /// <summary>The word of a term that <see cref="ToBackwards"/> made.</summary>
    public static string FromBackwards(string term) => Reverse(term[1..]);

    private static string Reverse(string word) => string.Create(word.Length, word, (to, from) =>
        {
            from.CopyTo(to);
            to.Reverse();
        });
}
