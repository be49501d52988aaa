using Broadsheet.Search.Language;

namespace Broadsheet.Search.Queries;

/// <summary>
/// A match in a text, from character <paramref name="Start"/> up to but excluding <paramref name="End"/>, and the term
/// that it matches.
/// </summary>
internal readonly record struct TextMatch(int Start, int End, string Term)
{
    /// <summary>
    /// All matches in order, with overlapping ones merged. The text is analysed as for the index, so every word form
    /// that the index finds is also marked.
    /// </summary>
    public static List<TextMatch> FindAll(string text, string languageTag, ParsedQuery query)
    {
        if (!query.HasWords)
            return [];
        var language = TextAnalyzer.LanguageOf(languageTag);
        var folded = TextFolding.Fold(text);
        // Stop words are marked only if the query has no other words.
        var words = query.GetWordForms(language);
        var onlyStopWords = words.All(word => word.Forms.Count == 0);
        if (!onlyStopWords)
            words = [.. words.Where(word => word.Forms.Count > 0)];
        var matches = new List<TextMatch>();
        var forms = words.SelectMany(word => word.Forms).ToList();
        var soughtStems = forms.SelectMany(form => form).ToList();
        // A form of several terms is matched by their positions, which need every word.
        var likely = forms.Exists(form => form.Count > 1)
            ? folded
            : LikelyWords.BlankOthers(language, folded, soughtStems);
        var stems = TextAnalyzer.Analyze(language, likely, soughtStems);
        var missing = words.Where(word => !Add(word.Forms, stems)).ToList();

        // A word in ASCII letters has the same stem wherever it occurs as typed. So most texts need no second analysis
        // for exact words.
        if (
            onlyStopWords
            || query.Phrases.Count > 0
            || query.HasOtherSpellings
            || !TextAnalyzer.HasOnlyAsciiLetters(folded)
            || !query.Words.All(word => TextAnalyzer.HasOnlyAsciiLetters(word.Key))
        )
        {
            var exact = TextAnalyzer.AnalyzeExact(
                folded,
                words.SelectMany(word => word.Exact).Concat(query.Phrases).SelectMany(sequence => sequence)
            );
            Add(query.Phrases, exact);
            missing = [.. words.Where(word => !Add(word.Exact, exact) && missing.Contains(word))];
        }
        // Only other spellings can still match, so the text is searched for them only now.
        if (missing.Count > 0)
            Add([.. missing.SelectMany(word => word.Forms)], WordVariants.FindAll(language, folded));
        return MergeOverlaps(matches);

        bool Add(IReadOnlyList<IReadOnlyList<TextToken>> sought, List<TextToken> tokens)
        {
            var before = matches.Count;
            foreach (var sequence in sought)
                matches.AddRange(FindSequences(tokens, sequence));
            return matches.Count > before;
        }
    }

    /// <summary>The matches within a part of the text, with their places in that part.</summary>
    public static IReadOnlyList<TextMatch> Within(IEnumerable<TextMatch> matches, Range part) =>
        [
            .. matches
                .Where(match => match.Start >= part.Start.Value && match.End <= part.End.Value)
                .Select(match =>
                    match with
                    {
                        Start = match.Start - part.Start.Value,
                        End = match.End - part.Start.Value,
                    }
                ),
        ];

    private static IEnumerable<TextMatch> FindSequences(List<TextToken> tokens, IReadOnlyList<TextToken> sequence)
    {
        if (sequence.Count == 0)
            yield break;
        for (var start = 0; start + sequence.Count <= tokens.Count; start++)
        {
            var length = 0;
            while (
                length < sequence.Count
                && tokens[start + length].Term == sequence[length].Term
                && tokens[start + length].Position - tokens[start].Position
                    == sequence[length].Position - sequence[0].Position
            )
                length++;
            if (length == sequence.Count)
                yield return new TextMatch(
                    tokens[start].Start,
                    tokens[start + length - 1].End,
                    string.Join(' ', sequence.Select(token => token.Term))
                );
        }
    }

    private static List<TextMatch> MergeOverlaps(List<TextMatch> matches)
    {
        var merged = new List<TextMatch>();
        foreach (var match in matches.OrderBy(match => match.Start).ThenByDescending(match => match.End))
        {
            if (merged.Count > 0 && match.Start < merged[^1].End)
                merged[^1] = merged[^1] with { End = Math.Max(merged[^1].End, match.End) };
            else
                merged.Add(match);
        }
        return merged;
    }
}
