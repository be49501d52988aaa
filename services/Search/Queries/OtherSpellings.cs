using Broadsheet.Search.Language;

namespace Broadsheet.Search.Queries;

/// <summary>
/// Other spellings of a query's words in the index: steelworks and steel works, قره‌باغ and قرهباغ, Hebrew words with
/// their prefixes. Compounds count as such a spelling where they are written as one word: Fußballstadion for Fußball.
/// </summary>
internal sealed class OtherSpellings
{
    // Parts of a word, and words that it is part of, cost hundreds of look-ups in the index. Two words in one cost one.
    private const int MaxSplitWords = 12;

    // Shorter parts are often words by chance.
    private const int ShortestPart = 3;
    private const int MaxSpellings = 16;

    // Letters above are in scripts without spaces.
    private const char FirstIdeographic = '\u2e80';

    private readonly IndexVocabulary vocabulary;
    private readonly Dictionary<string, List<IReadOnlyList<TextToken>>> sequences = [];
    private readonly Dictionary<string, HashSet<string>> otherWords = [];

    /// <summary>Finds the spellings of the words of a query, which are given in their order.</summary>
    public OtherSpellings(string query, IReadOnlyList<string> words, IndexVocabulary vocabulary)
    {
        this.vocabulary = vocabulary;
        var compounds = CompoundWord.FindAll(query).Select(compound => compound.Joined.ToLowerInvariant()).ToHashSet();
        var terms = words.Select(GetSingleTerm).ToList();
        for (var i = 0; i < terms.Count; i++)
        {
            if (terms[i] is not { } term)
                continue;
            if (i + 1 < terms.Count && terms[i + 1] is { } next)
                AddJoined(words[i], words[i + 1], term + next, compounds);
            if (i + 1 < terms.Count && words[i + 1].All(char.IsAsciiDigit))
                AddJoined(words[i], words[i + 1], term + words[i + 1], compounds);
            if (i >= MaxSplitWords || vocabulary.IsStopWord(words[i]))
                continue;
            foreach (var compound in CompoundWord.FindAll(words[i]))
                Add(otherWords, words[i]).Add(compound.Joined);
            if (Respellings.SpellOutUmlauts(words[i]) is var speltOut && speltOut.Length > words[i].Length)
                Add(otherWords, words[i]).Add(speltOut);
            if (term.Any(char.IsAsciiDigit) && Respellings.SplitAtDigits(term) is [_, _, ..] parts)
                AddSequence(words[i], [.. parts]);
            foreach (var form in HebrewPrefixes.FindForms(term, vocabulary.CountExact).Take(MaxSpellings))
                Add(otherWords, words[i]).Add(form);
            foreach (var (first, second) in Split(term))
                AddSequence(words[i], first, second);
            foreach (var longer in vocabulary.FindLongerWords(term).Take(MaxSpellings))
            {
                AddSequence(words[i], longer);
                AddOtherParts(longer, words, terms, i);
            }
        }
    }

    /// <summary>Whether any word has another spelling.</summary>
    public bool IsEmpty => sequences.Count + otherWords.Count == 0;

    /// <summary>The spellings of a word as sequences of exact words.</summary>
    public IReadOnlyList<IReadOnlyList<TextToken>> GetSequences(string word) => sequences.GetValueOrDefault(word) ?? [];

    /// <summary>Words that articles write instead of the word, or instead of it and its neighbour.</summary>
    public IReadOnlyCollection<string> GetOtherWords(string word) => otherWords.GetValueOrDefault(word) ?? [];

    // Two words that articles write as one. Such an article has both. Words without a hyphen may only look like one.
    private void AddJoined(string first, string second, string joined, HashSet<string> compounds)
    {
        var isKnown = compounds.Contains(joined)
            ? vocabulary.IsKnown(joined)
            : vocabulary.CountExact(joined) > 0 && !vocabulary.IsStopWord(first) && !vocabulary.IsStopWord(second);
        if (!isKnown)
            return;
        Add(otherWords, first).Add(joined);
        Add(otherWords, second).Add(joined);
    }

    // Other words of the query that are parts of a compound too, as in Mietpreisbremse for "Miete Bremse". Within it, a
    // word loses its last e.
    private void AddOtherParts(string compound, IReadOnlyList<string> words, List<string?> terms, int found)
    {
        for (var i = 0; i < terms.Count; i++)
            if (
                i != found
                && terms[i]?.TrimEnd('e') is { Length: >= ShortestPart } part
                && compound.Contains(part, StringComparison.Ordinal)
                && !vocabulary.IsStopWord(words[i])
            )
                AddSequence(words[i], compound);
    }

    private void AddSequence(string word, params ReadOnlySpan<string> terms)
    {
        var sequence = new List<TextToken>();
        foreach (var term in terms)
            sequence.Add(new TextToken(term, sequence.Count, 0, 0));
        if (Add(sequences, word) is { Count: < MaxSpellings } spellings)
            spellings.Add(sequence);
    }

    private static T Add<T>(Dictionary<string, T> spellings, string word)
        where T : new() => spellings.TryGetValue(word, out var found) ? found : spellings[word] = new();

    private static string? GetSingleTerm(string word) =>
        TextAnalyzer.AnalyzeExact(word) is [var token]
        && token.Term.Any(char.IsLetter)
        && token.Term.All(letter => letter < FirstIdeographic)
            ? token.Term
            : null;

    // The phrase need not occur in any article: then it finds nothing.
    private IEnumerable<(string First, string Second)> Split(string term) =>
        Enumerable
            .Range(ShortestPart, Math.Max(0, term.Length - 2 * ShortestPart + 1))
            .Select(at => (First: term[..at], Second: term[at..]))
            .Where(parts =>
                vocabulary.CountExact(parts.First) > 0
                && vocabulary.CountExact(parts.Second) > 0
                && !vocabulary.IsStopWord(parts.First)
                && !vocabulary.IsStopWord(parts.Second)
            );
}
