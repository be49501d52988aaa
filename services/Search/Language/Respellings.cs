using System.Buffers;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.Core;
using Lucene.Net.Analysis.Miscellaneous;
using Lucene.Net.Analysis.TokenAttributes;
using Lucene.Net.Util;

namespace Broadsheet.Search.Language;

/// <summary>
/// Other ways to type a word that only its written form tells: Mueller for Müller, covid for COVID19. They are indexed
/// beside the word, because a rule that folded them in queries would also turn poet into pot.
/// </summary>
internal static partial class Respellings
{
    private static readonly SearchValues<char> Umlauts = SearchValues.Create("äöüÄÖÜ");

    private static readonly Analyzer DigitSplitter = Analyzer.NewAnonymous(
        (_, reader) =>
        {
            const WordDelimiterFlags Parts =
                WordDelimiterFlags.GENERATE_WORD_PARTS
                | WordDelimiterFlags.GENERATE_NUMBER_PARTS
                | WordDelimiterFlags.SPLIT_ON_NUMERICS;
            var word = new KeywordTokenizer(reader);
            return new TokenStreamComponents(word, new WordDelimiterFilter(LuceneVersion.LUCENE_48, word, Parts, null));
        }
    );

    /// <summary>The respelt words of a folded text.</summary>
    public static IEnumerable<CompoundWord> FindAll(string language, string text)
    {
        // The German analyser knows that ue is ü.
        if (language != "de" && text.AsSpan().ContainsAny(Umlauts))
            foreach (Match word in WordWithUmlaut().Matches(text))
                yield return new(SpellOutUmlauts(word.Value), word.Index, word.Index + word.Length, IsWhole: true);
        if (text.AsSpan().ContainsAnyInRange('0', '9'))
            foreach (Match word in LettersBeforeDigit().Matches(text))
                yield return new(word.Value, word.Index, word.Index + word.Length, IsWhole: false);
    }

    /// <summary>The terms that mark the possessives of a folded text, whose endings all other terms lack.</summary>
    public static IEnumerable<TextToken> FindPossessives(string text) =>
        text.Contains('\'', StringComparison.Ordinal)
            ? from match in Possessive().Matches(text)
            from word in TextAnalyzer.AnalyzeExact(match.Groups["word"].Value)
            select new TextToken(MarkPossessive(word.Term), Position: 0, match.Index, match.Index + match.Length)
            : [];

    /// <summary>The term by which the index knows that an article has the possessive of an exact word.</summary>
    public static string MarkPossessive(string term) => term + "'s";

    /// <summary>The word in lower case, with ae, oe and ue for its umlauts.</summary>
    public static string SpellOutUmlauts(string word) =>
        word.ToLowerInvariant()
            .Replace("ä", "ae", StringComparison.Ordinal)
            .Replace("ö", "oe", StringComparison.Ordinal)
            .Replace("ü", "ue", StringComparison.Ordinal);

    /// <summary>The runs of letters and of digits in an exact word: cop and 29 for cop29.</summary>
    public static List<string> SplitAtDigits(string term)
    {
        var parts = new List<string>();
        using var stream = DigitSplitter.GetTokenStream("", term);
        var part = stream.AddAttribute<ICharTermAttribute>();
        stream.Reset();
        while (stream.IncrementToken())
            parts.Add(part.ToString()!);
        stream.End();
        return parts;
    }

    [GeneratedRegex(@"\b\p{L}{0,40}[äöüÄÖÜ]\p{L}{0,40}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex WordWithUmlaut();

    // One or two letters, as in A1 and H5N1, are no word.
    [GeneratedRegex(@"\b\p{L}{3,40}(?=[0-9])", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex LettersBeforeDigit();

    [GeneratedRegex(@"\b(?<word>\w{1,40})'[sS]\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Possessive();
}
