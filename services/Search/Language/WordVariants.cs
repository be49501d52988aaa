using System.Collections.Frozen;

namespace Broadsheet.Search.Language;

/// <summary>
/// Terms that are indexed at the positions of a text's words, beside them. So a word is found in other spellings by a
/// single term: without accents or stacked prefixes, and in one piece if it is written with a hyphen, an apostrophe or
/// a half-space. See also <see cref="Respellings"/>.
/// </summary>
internal static class WordVariants
{
    // Languages with their own rules for lower case, such as the Turkish dotless i.
    private static readonly FrozenSet<string> LanguagesWithOwnCase = ["ga", "tr"];

    /// <summary>The additional terms of a folded text in a language.</summary>
    public static List<TextToken> FindAll(string language, string text)
    {
        var variants = GetUnaccentedForms(language, text);
        if (language == "ar")
            variants.AddRange(
                TextAnalyzer
                    .AnalyzeExact(text)
                    .Select(word => ArabicPrefixes.FindStem(language, word))
                    .OfType<TextToken>()
            );
        variants.AddRange(Respellings.FindPossessives(text));
        var compounds = CompoundWord.FindAll(text).Concat(Respellings.FindAll(language, text)).ToList();
        if (compounds.Count == 0)
            return variants;
        var words = compounds.Select(compound => compound.Joined).Distinct().ToList();
        var unaccented = words.ConvertAll(word =>
            (!TextAnalyzer.HasOnlyAsciiLetters(word) || LanguagesWithOwnCase.Contains(language))
            && TextAnalyzer.AnalyzeExact(word) is [var exact]
                ? exact.Term
                : word
        );
        var stems = AnalyzeEach(language, words);
        var forms = words
            .Zip(stems, unaccented.SequenceEqual(words) ? stems : AnalyzeEach(language, unaccented))
            .ToDictionary(word => word.First, word => new HashSet<string?> { word.Second, word.Third });
        foreach (var compound in compounds)
            variants.AddRange(
                forms[compound.Joined]
                    .OfType<string>()
                    .Select(form => new TextToken(form, Position: 0, compound.Start, compound.End))
            );
        return variants;
    }

    // The unaccented forms of words whose stem changes without accents.
    private static List<TextToken> GetUnaccentedForms(string language, string text)
    {
        if (TextAnalyzer.HasOnlyAsciiLetters(text) && !LanguagesWithOwnCase.Contains(language))
            return [];
        // Distinct words are analysed in one pass.
        var words = TextAnalyzer.AnalyzeExact(text);
        var exactTerms = new Dictionary<string, string>();
        foreach (var word in words)
            if (!text.AsSpan(word.Start, word.End - word.Start).SequenceEqual(word.Term))
                exactTerms.TryAdd(text[word.Start..word.End], word.Term);
        var unaccented = exactTerms
            .Keys.Zip(AnalyzeEach(language, exactTerms.Keys), AnalyzeEach(language, exactTerms.Values))
            .Where(word => word is { Second: { } form, Third: { } other } && form != other)
            .ToDictionary(word => word.First, word => word.Third!)
            .GetAlternateLookup<ReadOnlySpan<char>>();
        return unaccented.Dictionary.Count == 0
            ? []
            :
            [
                .. words
                    .Where(word => unaccented.ContainsKey(GetWrittenForm(word)))
                    .Select(word => word with { Term = unaccented[GetWrittenForm(word)] }),
            ];

        ReadOnlySpan<char> GetWrittenForm(TextToken word) => text.AsSpan(word.Start, word.End - word.Start);
    }

    // The single form of each word, or null if it has none or several.
    private static string?[] AnalyzeEach(string language, IReadOnlyCollection<string> words)
    {
        var forms = new List<string>[words.Count];
        var ends = new List<int>(words.Count);
        foreach (var word in words)
            ends.Add((ends.Count == 0 ? 0 : ends[^1]) + word.Length + 1);
        var at = 0;
        foreach (var token in TextAnalyzer.Analyze(language, string.Join('\n', words)))
        {
            while (token.Start >= ends[at])
                at++;
            (forms[at] ??= []).Add(token.Term);
        }
        return [.. forms.Select(terms => terms is [var term] ? term : null)];
    }
}
