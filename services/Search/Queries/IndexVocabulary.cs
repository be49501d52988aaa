using Broadsheet.Search.Engines;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;

namespace Broadsheet.Search.Queries;

/// <summary>The words of the index, as far as a query asks for them.</summary>
internal sealed class IndexVocabulary
{
    // Long words that are read for one beginning.
    private const int MaxLongWords = 500;

    // Splitting one takes dozens of look-ups.
    private const int MaxSplitWords = 50;

    private readonly ITermDictionary dictionary;
    private readonly CompoundSplitter splitter;
    private readonly Dictionary<(string Language, string Word), List<List<TextToken>>> forms = [];
    private readonly Dictionary<string, bool> stopWords = [];

    public IndexVocabulary(ITermDictionary dictionary)
    {
        this.dictionary = dictionary;
        Languages = dictionary.Languages;
        splitter = new(this);
    }

    /// <summary>The languages of the articles, as <see cref="TextAnalyzer.LanguageOf"/> returns them.</summary>
    public IReadOnlyList<string> Languages { get; }

    /// <summary>The number of articles with an exact word (<see cref="TextAnalyzer.AnalyzeExact(string)"/>).</summary>
    public int CountExact(string term) => dictionary.CountArticles(IndexFields.Exact, term);

    /// <summary>Whether an article has the possessive of an exact word.</summary>
    public bool HasPossessive(string term) =>
        dictionary.CountArticles(IndexFields.Text, Respellings.MarkPossessive(term)) > 0;

    /// <summary>The forms of a word in a language; none if it is a stop word.</summary>
    public List<List<TextToken>> GetForms(string language, string word)
    {
        if (!forms.TryGetValue((language, word), out var found))
            forms[(language, word)] = found = TextAnalyzer.GetWordForms(language, word);
        return found;
    }

    /// <summary>
    /// Whether a word tells nothing about an article. A stop word of one language may be a word of another, as the
    /// English "hat" in German. Then the articles decide: it is one if most of those that contain it are in languages
    /// that leave it out.
    /// </summary>
    public bool IsStopWord(string word)
    {
        if (!stopWords.TryGetValue(word, out var isStopWord))
            stopWords[word] = isStopWord = DecideStopWord(word);
        return isStopWord;
    }

    /// <summary>Whether an article has the word, as typed or in another form.</summary>
    public bool IsKnown(string word) =>
        TextAnalyzer.AnalyzeExact(word) is not [var token]
        || CountExact(token.Term) > 0
        || Languages.Any(language => GetForms(language, word).Any(terms => terms.Exists(term => CountForm(term) > 0)));

    /// <summary>
    /// Words of the index that begin or end with a word, the most frequent first: Fußballstadion for Fußball. None if
    /// enough articles have the word itself. Short words are often letters of another word, as Bau in Abbau. So the
    /// rest must then be words too, as in Wohnungsbau. A young site knows few words, so a word that no article has also
    /// finds all compounds that end with it.
    /// </summary>
    public IEnumerable<string> FindLongerWords(string word)
    {
        var isShort = word.Length < LongWord.GetShortestPart(word);
        if ((isShort && !CompoundSplitter.CanBePart(word)) || CountExact(word) >= SearchRequest.PageSize)
            return [];
        var longer = ReadLongWords(word)
            .Select(found => (found.Word, found.Count, Remainder: found.Word[word.Length..]))
            .Concat(
                ReadLongWords(LongWord.ToBackwards(word))
                    .Select(found => (Word: LongWord.FromBackwards(found.Word), found.Count))
                    .Select(found => (found.Word, found.Count, Remainder: found.Word[..^word.Length]))
            )
            .Where(found => found.Remainder.Length > 0)
            .OrderByDescending(found => found.Count);
        return isShort
            ? longer
                .Take(MaxSplitWords)
                .Where(found =>
                    (found.Word.EndsWith(word, StringComparison.Ordinal) && !IsKnown(word))
                    || splitter.IsMadeOfWords(found.Remainder)
                )
                .Select(found => found.Word)
            : longer.Select(found => found.Word);
    }

    private IEnumerable<(string Word, int Count)> ReadLongWords(string start) =>
        Languages.Any(LongWord.AppliesTo) ? dictionary.ReadLongWords(start, MaxLongWords) : [];

    private bool DecideStopWord(string word)
    {
        var languages = Languages.Where(language => GetForms(language, word).Count > 0).ToList();
        if (languages.Count == Languages.Count)
            return false;
        if (languages.Count == 0 || TextAnalyzer.AnalyzeExact(word) is not [var exact])
            return true;
        return languages.Max(language => CountForm(GetForms(language, word)[0][0])) * 2 <= CountExact(exact.Term);
    }

    private int CountForm(TextToken token) => dictionary.CountArticles(IndexFields.Text, token.Term);
}
