using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;
using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Queries;

/// <summary>A quoted phrase, and the ways in which articles write it with or without apostrophes and spaces.</summary>
internal sealed partial class QuotedPhrase
{
    private const int MaxSpellings = 8;

    // O'Dowd has an apostrophe after its first letter, but I'll is no spelling of ill.
    private const int ShortestName = 4;

    private readonly List<List<PhraseWord>> spellings;

    /// <param name="text">The folded text within the quotes.</param>
    /// <param name="vocabulary">The index's words.</param>
    public QuotedPhrase(string text, IndexVocabulary vocabulary)
    {
        string[] texts = [text, LettersAndDigits().Replace(text, ""), LettersAndDigits().Replace(text, " ")];
        spellings = [.. texts.Distinct().SelectMany(one => ListSpellings(one, vocabulary))];
    }

    public bool IsEmpty => spellings[0].Count == 0;

    /// <summary>The exact words of each spelling, the typed one first.</summary>
    public IEnumerable<IReadOnlyList<TextToken>> ListSequences() =>
        spellings.Select(words => words.ConvertAll(word => word.Token));

    public Query CreateQuery() =>
        spellings is [var only] ? CreateQuery(only) : new DisjunctionMaxQuery(spellings.ConvertAll(CreateQuery), 0);

    private static List<List<PhraseWord>> ListSpellings(string text, IndexVocabulary vocabulary)
    {
        var possessives = Respellings.FindPossessives(text).Select(possessive => possessive.Start).ToHashSet();
        List<List<PhraseWord>> found =
        [
            [],
        ];
        foreach (var token in TextAnalyzer.AnalyzeExact(text))
        {
            var words = ListWords(token, possessives.Contains(token.Start), vocabulary).ToList();
            found = [.. found.SelectMany(_ => words, Append).Take(MaxSpellings)];
        }
        return found;

        static List<PhraseWord> Append(List<PhraseWord> start, PhraseWord word) => [.. start, word];
    }

    private static Query CreateQuery(List<PhraseWord> words)
    {
        var phrase = ParsedQuery.CreateExactQuery(words.ConvertAll(word => word.Token));
        if (!words.Exists(word => word.IsPossessive))
            return phrase;
        // Exact words lack the ending, so "cats eat" would otherwise find "cat eat".
        var query = new BooleanQuery { { phrase, Occur.MUST } };
        foreach (var word in words.Where(word => word.IsPossessive))
        {
            var mark = new TermQuery(new Term(IndexFields.Text, Respellings.MarkPossessive(word.Token.Term)));
            query.Add(new ConstantScoreQuery(mark) { Boost = 0 }, Occur.MUST);
        }
        return query;
    }

    private static IEnumerable<PhraseWord> ListWords(TextToken token, bool isPossessive, IndexVocabulary vocabulary)
    {
        yield return new(token);
        var term = token.Term;
        if (term is [_, .., 's'] && vocabulary.HasPossessive(term[..^1]))
            yield return new(token with { Term = term[..^1] }, IsPossessive: true);
        if (isPossessive && vocabulary.CountExact(term + "s") > 0)
            yield return new(token with { Term = term + "s" });
        if (term.Length < ShortestName)
            yield break;
        var name = term[1] == '\'' ? term.Remove(1, 1) : term.Insert(1, "'");
        if (name.Length >= ShortestName && vocabulary.CountExact(name) > 0)
            yield return new(token with { Term = name });
    }

    // The place between them, as in COP29, COP 29 and COP-29.
    [GeneratedRegex(@"(?<=\p{L})[ -]?(?=[0-9])", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex LettersAndDigits();

    private readonly record struct PhraseWord(TextToken Token, bool IsPossessive = false);
}
