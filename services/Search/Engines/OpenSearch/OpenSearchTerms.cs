using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Language;
using Lucene.Net.Index;
using static Broadsheet.Search.Engines.OpenSearch.QueryTranslator;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// The terms that one request has fetched. A query looks up dozens, too many to fetch one by one. So an unknown term
/// gets a guess and is noted; <see cref="FetchMissingAsync"/> fetches all of them, and the caller starts again.
/// </summary>
/// <param name="client">The connection.</param>
/// <param name="shards">The number of shards of the index.</param>
/// <param name="languages">The guess for <see cref="Languages"/>.</param>
internal sealed class OpenSearchTerms(OpenSearchClient client, int shards, IReadOnlyList<string> languages)
    : ITermDictionary
{
    // A rare word that exists leads to the most further look-ups, so this guess needs the fewest rounds.
    private const int GuessedCount = 1;

    // Per shard. A short beginning such as "ver" is in most German articles.
    private const int MaxArticlesForLongWords = 2_000;

    private readonly Dictionary<Term, int> counts = [];
    private readonly Dictionary<(string Start, int Count), List<(string, int)>> longWords = [];
    private readonly HashSet<Term> missingCounts =
    [
        .. TextAnalyzer.AllLanguages.Select(language => new Term(IndexFields.Language, language)),
    ];
    private readonly HashSet<(string Start, int Count)> missingLongWords = [];

    /// <inheritdoc />
    public IReadOnlyList<string> Languages { get; private set; } = languages;

    /// <inheritdoc />
    public int ArticleCount => Languages.Sum(language => CountArticles(IndexFields.Language, language));

    /// <inheritdoc />
    public int CountArticles(string field, string term)
    {
        if (counts.TryGetValue(new(field, term), out var count))
            return count;
        missingCounts.Add(new(field, term));
        return GuessedCount;
    }

    /// <inheritdoc />
    public IEnumerable<(string Word, int Count)> ReadLongWords(string start, int count)
    {
        if (!longWords.TryGetValue((start, count), out var words))
            missingLongWords.Add((start, count));
        return words ?? [];
    }

    /// <summary>Fetches the terms that were guessed, and returns whether there were any.</summary>
    public async Task<bool> FetchMissingAsync(CancellationToken cancellation)
    {
        // Counts come first: most words turn out to be frequent, and then no long words are needed.
        if (missingCounts.Count > 0)
            await FetchCountsAsync(cancellation);
        else if (missingLongWords.Count > 0)
            foreach (
                var (key, words) in missingLongWords.Zip(
                    await Task.WhenAll(
                        missingLongWords.Select(key => FetchLongWordsAsync(key.Start, key.Count, cancellation))
                    )
                )
            )
                longWords[key] = words;
        else
            return false;
        missingCounts.Clear();
        missingLongWords.Clear();
        return true;
    }

    // The term vectors of a made-up document come with the counts of one shard, read from its dictionary.
    private async Task FetchCountsAsync(CancellationToken cancellation)
    {
        var document = new JsonObject();
        foreach (var terms in missingCounts.GroupBy(term => term.Field, GetStoredTerm))
            document[terms.Key] = new JsonArray([.. terms.Select(term => (JsonNode)term)]);
        var request = new JsonObject
        {
            ["doc"] = document,
            ["term_statistics"] = true,
            ["field_statistics"] = false,
            ["positions"] = false,
            ["offsets"] = false,
        };
        var responses = await Task.WhenAll(
            Enumerable
                .Range(0, shards)
                .Select(shard =>
                    client.ReadAsync(
                        $"{client.Address.Alias}/_termvectors?realtime=false&preference=_shards:{shard}",
                        request,
                        cancellation
                    )
                )
        );
        foreach (var term in missingCounts)
            counts[term] = responses.Sum(shard =>
                (int?)shard["term_vectors"]?[term.Field]?["terms"]?[GetStoredTerm(term)]?["doc_freq"] ?? 0
            );
        Languages = [.. TextAnalyzer.AllLanguages.Where(language => counts[new(IndexFields.Language, language)] > 0)];
    }

    private async Task<List<(string, int)>> FetchLongWordsAsync(string start, int count, CancellationToken cancellation)
    {
        var terms = new JsonObject
        {
            ["field"] = IndexFields.LongWords,
            ["include"] = string.Concat(start.EnumerateRunes().Select(EscapeForExpression)) + ".*",
            ["size"] = count,
            ["order"] = Wrap("_key", "asc"),
            // The default would number all long words of the index again after every refresh.
            ["execution_hint"] = "map",
        };
        var response = await client.ReadAsync(
            $"{client.Address.Alias}/_search?allow_partial_search_results=false",
            new JsonObject
            {
                ["size"] = 0,
                ["terminate_after"] = MaxArticlesForLongWords,
                ["query"] = Wrap("prefix", Wrap(IndexFields.LongWords, start)),
                ["aggs"] = Wrap("words", Wrap("terms", terms)),
            },
            cancellation
        );
        return
        [
            .. response["aggregations"]!["words"]!["buckets"]!
                .AsArray()
                .Select(word => ((string)word!["key"]!, (int)word["doc_count"]!)),
        ];
    }

    // All operators of Lucene's regular expressions are ASCII signs. Before a letter, a backslash would be one too.
    private static string EscapeForExpression(Rune letter) =>
        letter.IsAscii && !Rune.IsLetterOrDigit(letter) ? $"\\{letter}" : letter.ToString();
}
