using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;
using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Queries;

/// <summary>A parsed search query, and the index queries that it creates.</summary>
/// <remarks>
/// The language of the query is unknown and the index holds several. So each word is searched in the forms of every
/// indexed language, and the best match counts. These forms also match other spellings (<see cref="WordVariants"/>). A
/// word that is a stop word in one language may be significant in another, so it is also searched as typed.
/// </remarks>
internal sealed class ParsedQuery
{
    private const int MaxWords = 200;
    private const int MaxCorrectedWords = 12;

    // Chosen by measurements on judged collections. Both are small, because they only rank articles that have the same
    // words.
    private const float ExactBoost = 0.2f,
        PairBoost = 0.1f;

    private const float OtherSpellingBoost = 0.7f;

    // A phrase adds up the scores of its words, but it stands for one word.
    private const float SplitWordBoost = 0.3f;

    private readonly IndexVocabulary vocabulary;
    private readonly OtherSpellings otherSpellings;
    private readonly List<string> excludedWords;
    private readonly List<QuotedPhrase> phrases;
    private readonly List<QuotedPhrase> excludedPhrases;
    private readonly List<(TextToken First, TextToken Second)> pairs;
    private readonly Dictionary<string, IReadOnlyList<WordForms>> formsByLanguage = [];

    /// <summary>Parses a query, with all look-ups of terms that it needs. Words after the 200th are ignored.</summary>
    public ParsedQuery(string query, IndexVocabulary vocabulary)
    {
        this.vocabulary = vocabulary;
        var clauses = QueryClause.Parse(HtmlText.CleanText(query));
        var typed = string.Join(
            ' ',
            clauses.Where(clause => clause is { IsPhrase: false, IsExcluded: false }).Select(clause => clause.Text)
        );
        var words = TextAnalyzer.SplitWords(typed).Take(MaxWords).ToList();
        var significantWords = words.FindAll(word => !vocabulary.IsStopWord(word));
        Words = [.. (significantWords.Count > 0 ? significantWords : words).CountBy(word => word)];
        UnknownWords =
        [
            .. Words
                .Take(MaxCorrectedWords)
                .Select(word => word.Key)
                // A number that no article has is not a misspelt one.
                .Where(word => !word.Any(char.IsDigit) && !vocabulary.IsKnown(word)),
        ];
        otherSpellings = new OtherSpellings(typed, words, vocabulary);
        phrases = ParsePhrases(isExcluded: false);
        Phrases = [.. phrases.SelectMany(phrase => phrase.ListSequences())];
        excludedPhrases = ParsePhrases(isExcluded: true);
        excludedWords =
        [
            .. clauses
                .Where(clause => clause is { IsPhrase: false, IsExcluded: true })
                .SelectMany(clause => TextAnalyzer.SplitWords(clause.Text))
                .Take(MaxWords),
        ];
        var tokens = TextAnalyzer.AnalyzeExact(typed).Take(MaxWords).ToList();
        pairs = [.. tokens.Zip(tokens.Skip(1))];

        List<QuotedPhrase> ParsePhrases(bool isExcluded) =>
            [
                .. clauses
                    .Where(clause => clause.IsPhrase && clause.IsExcluded == isExcluded)
                    .Select(clause => new QuotedPhrase(clause.Text, vocabulary))
                    .Where(phrase => !phrase.IsEmpty)
                    .Take(MaxWords),
            ];
    }

    /// <summary>
    /// The distinct words of which all or some must match, with their counts. Stop words are left out, unless there are
    /// no others.
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, int>> Words { get; }

    /// <summary>The words that may be misspelt, because no article has them in any form.</summary>
    public IReadOnlyList<string> UnknownWords { get; }

    /// <summary>The words of each spelling of the phrases that must match.</summary>
    public IReadOnlyList<IReadOnlyList<TextToken>> Phrases { get; }

    /// <summary>Whether the query says what to find, not only what to leave out.</summary>
    public bool HasWords => Words.Count + Phrases.Count > 0;

    /// <summary>Whether the query has no words.</summary>
    public bool IsEmpty => !HasWords && excludedWords.Count + excludedPhrases.Count == 0;

    /// <summary>Whether articles may spell a word in several ways.</summary>
    public bool HasOtherSpellings => !otherSpellings.IsEmpty;

    /// <summary>
    /// The forms of <see cref="Words"/> in texts of a language. They include those of other languages, because the
    /// index finds them too.
    /// </summary>
    public IReadOnlyList<WordForms> GetWordForms(string language)
    {
        if (!formsByLanguage.TryGetValue(language, out var forms))
            formsByLanguage[language] = forms = [
                .. Words.Select(word => new WordForms(
                    [
                        TextAnalyzer.AnalyzeExact(word.Key),
                        .. otherSpellings.GetSequences(word.Key),
                        .. otherSpellings.GetOtherWords(word.Key).Select(TextAnalyzer.AnalyzeExact),
                    ],
                    vocabulary.GetForms(language, word.Key).Count == 0
                        ? []
                        :
                        [
                            .. otherSpellings
                                .GetOtherWords(word.Key)
                                .Prepend(word.Key)
                                .SelectMany(spelling => MergeForms(GetAllForms(spelling))),
                        ]
                )),
            ];
        return forms;
    }

    /// <summary>The query for other spellings of a word in the index; null if there are none.</summary>
    public Query? CreateOtherSpellingsQuery(string word)
    {
        var spellings = otherSpellings
            .GetSequences(word)
            .Select(sequence =>
            {
                var spelling = CreateExactQuery(sequence);
                if (sequence.Count > 1)
                    spelling.Boost = SplitWordBoost;
                return spelling;
            })
            .Concat(otherSpellings.GetOtherWords(word).SelectMany(other => CreateFormQueries(GetAllForms(other))))
            .ToList();
        // An article that spells a word as typed comes first.
        return spellings.Count > 0 ? new DisjunctionMaxQuery(spellings, 0) { Boost = OtherSpellingBoost } : null;
    }

    /// <summary>
    /// Creates the query that selects and scores articles; <see cref="CreateRescoreQuery"/> refines the order. If
    /// <paramref name="all"/> is true every word must match, otherwise one is enough.
    /// </summary>
    public Query CreateQuery(bool all)
    {
        var query = new BooleanQuery();
        var someWords = new BooleanQuery();
        foreach (var (word, count) in Words)
        {
            var wordQuery = CreateWordQuery(word);
            wordQuery.Boost = count;
            (all ? query : someWords).Add(wordQuery, all ? Occur.MUST : Occur.SHOULD);
        }
        if (someWords.Clauses.Count > 0)
            query.Add(someWords, Occur.MUST);
        foreach (var phrase in phrases)
            query.Add(phrase.CreateQuery(), Occur.MUST);
        if (query.Clauses.Count == 0)
            query.Add(new MatchAllDocsQuery(), Occur.MUST);
        foreach (var word in excludedWords)
            query.Add(CreateWordQuery(word), Occur.MUST_NOT);
        foreach (var phrase in excludedPhrases)
            query.Add(phrase.CreateQuery(), Occur.MUST_NOT);
        return query;
    }

    /// <summary>
    /// Creates the query that favours words as typed and neighbouring words; null if there is nothing to add. It needs
    /// a second list of articles per word and word positions, which is expensive. It only orders articles that have the
    /// same words, so it runs on the best hits alone.
    /// </summary>
    public Query? CreateRescoreQuery()
    {
        var query = new BooleanQuery();
        foreach (var (word, count) in Words)
            if (TextAnalyzer.AnalyzeExact(word) is { Count: > 0 } tokens && !NeedsExactForm(tokens, GetAllForms(word)))
                query.Add(CreateTypedWordQuery(tokens, count), Occur.SHOULD);
        foreach (var (first, second) in pairs)
        {
            var pairQuery = CreateExactQuery([first, second]);
            pairQuery.Boost = PairBoost;
            query.Add(pairQuery, Occur.SHOULD);
        }
        return query.Clauses.Count > 0 ? query : null;
    }

    /// <summary>Creates the query for articles with a sequence of exact words.</summary>
    public static Query CreateExactQuery(IReadOnlyList<TextToken> tokens) =>
        CreatePhraseQuery(IndexFields.Exact, tokens);

    private List<List<List<TextToken>>> GetAllForms(string word) =>
        [.. vocabulary.Languages.Select(language => vocabulary.GetForms(language, word))];

    private Query CreateWordQuery(string word)
    {
        var formsInEach = GetAllForms(word);
        var forms = CreateFormQueries(formsInEach).ToList();
        if (CreateOtherSpellingsQuery(word) is { } otherSpellingsQuery)
            forms.Add(otherSpellingsQuery);
        Query anyForm = forms is [var only] ? only : new DisjunctionMaxQuery(forms, 0);
        if (TextAnalyzer.AnalyzeExact(word) is not { Count: > 0 } tokens || !NeedsExactForm(tokens, formsInEach))
            return anyForm;
        var query = new BooleanQuery();
        if (forms.Count > 0)
            query.Add(anyForm, Occur.SHOULD);
        query.Add(CreateTypedWordQuery(tokens, 1), Occur.SHOULD);
        return query;
    }

    private static IEnumerable<Query> CreateFormQueries(IEnumerable<List<List<TextToken>>> formsInEach) =>
        MergeForms(formsInEach).Select(terms => CreatePhraseQuery(IndexFields.Text, terms));

    private static IEnumerable<List<TextToken>> MergeForms(IEnumerable<List<List<TextToken>>> formsInEach) =>
        formsInEach.SelectMany(forms => forms).DistinctBy(terms => string.Join(' ', terms.Select(term => term.Term)));

    // Whether the forms of a word can miss texts that contain it as typed. That is so if it has no form in a language,
    // is more than one term, or is a single character of a script indexed in pairs.
    private static bool NeedsExactForm(List<TextToken> tokens, IEnumerable<List<List<TextToken>>> formsInEach) =>
        tokens.Count > 1
        || tokens[0].Term.EnumerateRunes().Count() == 1
        || formsInEach.Any(forms => forms.Count == 0 || forms.Exists(terms => terms.Count > 1));

    private static Query CreateTypedWordQuery(IReadOnlyList<TextToken> tokens, int count)
    {
        var exact = CreateExactQuery(tokens);
        exact.Boost = ExactBoost * count;
        return exact;
    }

    private static Query CreatePhraseQuery(string field, IReadOnlyList<TextToken> tokens)
    {
        if (tokens.Count == 1)
            return new TermQuery(new Term(field, tokens[0].Term));
        var phrase = new PhraseQuery();
        foreach (var token in tokens)
            phrase.Add(new Term(field, token.Term), token.Position - tokens[0].Position);
        return phrase;
    }
}
