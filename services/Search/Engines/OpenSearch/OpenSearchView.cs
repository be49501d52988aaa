using System.Text.Json.Nodes;
using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using Lucene.Net.Search;
using static Broadsheet.Search.Engines.OpenSearch.QueryTranslator;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>The index in OpenSearch for one request. It may change between two calls.</summary>
internal sealed class OpenSearchView(OpenSearchClient client, OpenSearchTerms terms, CancellationToken cancellation)
    : IIndexView
{
    // More than any site has. Each section is one value.
    private const int MaxSections = 10_000;

    /// <inheritdoc />
    public async Task<T> ReadTermsAsync<T>(Func<ITermDictionary, T> read)
    {
        while (true)
        {
            var result = read(terms);
            if (!await terms.FetchMissingAsync(cancellation))
                return result;
        }
    }

    /// <inheritdoc />
    public async Task<int> CountAsync(ArticleQuery query, int enough = int.MaxValue) =>
        ReadTotal(
            await SearchAsync(
                new()
                {
                    ["query"] = Translate(query),
                    ["size"] = 0,
                    ["track_total_hits"] = enough,
                }
            )
        );

    /// <inheritdoc />
    public async Task<RankedHits> RankAsync(ArticleQuery query, Ranking ranking)
    {
        var isScored = ranking.Order == SearchOrder.Relevance;
        JsonArray sort =
        [
            Wrap(IndexFields.FirstPublished, ranking.Order == SearchOrder.Oldest ? "asc" : "desc"),
            Wrap(IndexFields.Id, "asc"),
        ];
        if (isScored)
            sort.Insert(0, "_score");
        var request = new JsonObject
        {
            ["query"] = ranking.Recency is { } recency ? AddRecency(Translate(query), recency) : Translate(query),
            ["size"] = ranking.Count,
            ["sort"] = sort,
            ["track_total_hits"] = ranking.CountsAll,
            ["stored_fields"] = "_none_",
        };
        if (ranking.CountsAll)
            request["aggs"] = Wrap(
                "levels",
                Wrap("terms", new JsonObject { ["field"] = IndexFields.Levels, ["size"] = MaxSections })
            );
        if (ranking.ReadsStories)
            request["docvalue_fields"] = new JsonArray(IndexFields.Story, IndexFields.HasPicture);
        var response = await SearchAsync(request, isScored);
        return new RankedHits(
            [
                .. ReadHits(response)
                    .Select(hit => (Keys: hit["sort"]!.AsArray(), Fields: hit["fields"]))
                    .Select(hit => new IndexHit(
                        (string)hit.Keys[^1]!,
                        isScored ? (float)hit.Keys[0]! : 0,
                        (long)hit.Keys[^2]!,
                        Story: (string?)hit.Fields?[IndexFields.Story]?[0],
                        HasPicture: hit.Fields?[IndexFields.HasPicture] is not null
                    )),
            ],
            ReadTotal(response),
            (response["aggregations"]?["levels"]?["buckets"]?.AsArray() ?? []).ToDictionary(
                level => (string)level!["key"]!,
                level => (int)level!["doc_count"]!
            )
        );
    }

    /// <inheritdoc />
    public async Task<float[]> ScoreAsync(Query query, IReadOnlyList<IndexHit> hits)
    {
        var ids = Wrap("terms", Wrap(IndexFields.Id, new JsonArray([.. hits.Select(hit => (JsonNode)hit.Id)])));
        var response = await SearchAsync(
            new()
            {
                ["query"] = Filter(Translate(query), ids),
                ["size"] = hits.Count,
                ["sort"] = new JsonArray("_score", IndexFields.Id),
                ["track_total_hits"] = false,
                ["stored_fields"] = "_none_",
            },
            isScored: true
        );
        var scores = ReadHits(response).ToDictionary(hit => (string)hit["sort"]![1]!, hit => (float)hit["sort"]![0]!);
        return [.. hits.Select(hit => scores.GetValueOrDefault(hit.Id))];
    }

    /// <inheritdoc />
    public async Task<IReadOnlyList<IndexedArticle>> LoadAsync(IReadOnlyList<IndexHit> hits) =>
        [
            .. (
                await client.GetAsync(
                    IndexFields.Article,
                    hits.Select(hit => (client.Address.Alias, hit.Id)),
                    cancellation
                )
            )
                .Select(document => OpenSearchDocument.Read<IndexedArticle>(document, IndexFields.Article))
                .OfType<IndexedArticle>(),
        ];

    /// <inheritdoc />
    public async Task<IReadOnlyList<SimilarWord>> FindSimilarWordsAsync(
        string term,
        int edits,
        int prefixLength,
        int count
    )
    {
        var suggester = new JsonObject
        {
            ["field"] = IndexFields.Exact,
            ["analyzer"] = "keyword",
            ["max_edits"] = edits,
            ["prefix_length"] = prefixLength,
            ["size"] = count,
            ["min_word_length"] = 1,
            ["accuracy"] = 0.01,
            ["suggest_mode"] = "always",
        };
        var response = await SearchAsync(
            new()
            {
                ["size"] = 0,
                ["suggest"] = Wrap("words", new JsonObject { ["text"] = TokenText.Escape(term), ["term"] = suggester }),
            }
        );
        return
        [
            .. (response["suggest"]?["words"]?.AsArray() ?? [])
                .SelectMany(word => word!["options"]!.AsArray())
                .Select(word => new SimilarWord((string)word!["text"]!, (float)word["score"]!, (int)word["freq"]!)),
        ];
    }

    /// <inheritdoc />
    public void Dispose() { }

    // Scores use the frequencies of all shards, so that they do not depend on where an article is stored.
    private Task<JsonNode> SearchAsync(JsonObject request, bool isScored = false) =>
        client.ReadAsync(
            $"{client.Address.Alias}/_search?allow_partial_search_results=false"
                + (isScored ? "&search_type=dfs_query_then_fetch" : ""),
            request,
            cancellation
        );

    private static IEnumerable<JsonNode> ReadHits(JsonNode response) => response["hits"]!["hits"]!.AsArray()!;

    private static int ReadTotal(JsonNode response) => (int?)response["hits"]!["total"]?["value"] ?? 0;
}
