using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Search.Indexing;
using Lucene.Net.Index;
using Lucene.Net.Search;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Writes queries in the JSON of OpenSearch. A reader's words only ever become the values of term and phrase queries,
/// which have no syntax.
/// </summary>
internal static class QueryTranslator
{
    /// <summary>Translates a query with its filters.</summary>
    public static JsonNode Translate(ArticleQuery query)
    {
        var filters = new JsonArray();
        if (query.Within is { } term)
            filters.Add(Translate(new TermQuery(term)));
        // Withdrawn articles and the documents that are no articles have no time.
        if (!query.HasWords || query is not { From: null, To: null })
            filters.Add(
                Wrap(
                    "range",
                    Wrap(
                        IndexFields.FirstPublished,
                        new JsonObject
                        {
                            ["gte"] = (query.From ?? DateTimeOffset.MinValue).ToUnixTimeMilliseconds(),
                            ["lte"] = (query.To ?? DateTimeOffset.MaxValue).ToUnixTimeMilliseconds(),
                        }
                    )
                )
            );
        return filters.Count == 0 ? Translate(query.Query) : Filter(Translate(query.Query), filters);
    }

    /// <summary>Translates a query.</summary>
    public static JsonNode Translate(Query query) =>
        query switch
        {
            TermQuery { Term: var term } => Wrap(
                "term",
                Wrap(term.Field, new JsonObject { ["value"] = GetStoredTerm(term), ["boost"] = query.Boost })
            ),
            PhraseQuery phrase => TranslatePhrase(phrase),
            BooleanQuery { Clauses.Count: 0 } or DisjunctionMaxQuery { Disjuncts.Count: 0 } => Wrap(
                "match_none",
                new JsonObject()
            ),
            BooleanQuery boolean => TranslateBoolean(boolean),
            DisjunctionMaxQuery best => Wrap(
                "dis_max",
                new JsonObject { ["queries"] = TranslateAll(best.Disjuncts), ["boost"] = query.Boost }
            ),
            ConstantScoreQuery constant => Wrap(
                "constant_score",
                new JsonObject { ["filter"] = Translate(constant.Query), ["boost"] = query.Boost }
            ),
            MatchAllDocsQuery => Wrap("match_all", new JsonObject()),
            _ => throw new NotSupportedException($"{query.GetType().Name} has no translation."),
        };

    /// <summary>Restricts a query without changing its scores.</summary>
    public static JsonNode Filter(JsonNode query, JsonNode filter) =>
        Wrap("bool", new JsonObject { ["must"] = query, ["filter"] = filter });

    /// <summary>Changes the scores of a query by the age of the articles.</summary>
    public static JsonNode AddRecency(JsonNode query, RecencyRule rule) =>
        Wrap(
            "script_score",
            new JsonObject
            {
                ["query"] = query,
                // The time is a parameter, so that OpenSearch compiles the script once.
                ["script"] = new JsonObject
                {
                    ["source"] =
                        $"long age = (long) params.now - doc['{IndexFields.FirstPublished}'].value; "
                        + $"double days = Math.max(0L, age) / {TimeSpan.MillisecondsPerDay}.0; "
                        + $"return {rule.Script.ToString(CultureInfo.InvariantCulture)};",
                    ["params"] = Wrap("now", rule.Now.ToUnixTimeMilliseconds()),
                },
            }
        );

    /// <summary>A term as OpenSearch stores it.</summary>
    public static string GetStoredTerm(Term term) =>
        OpenSearchDocument.IsAnalyzed(term.Field) ? TokenText.Escape(term.Text) : term.Text;

    /// <summary>An object with one field.</summary>
    public static JsonObject Wrap(string name, JsonNode value) => new() { [name] = value };

    private static JsonArray TranslateAll(IEnumerable<Query> queries) => new([.. queries.Select(Translate)]);

    private static JsonObject TranslateBoolean(BooleanQuery query)
    {
        var clauses = Wrap("boost", query.Boost);
        foreach (var kind in query.Clauses.GroupBy(clause => clause.Occur, clause => clause.Query))
            clauses[
                kind.Key switch
                {
                    Occur.MUST => "must",
                    Occur.SHOULD => "should",
                    _ => "must_not",
                }
            ] = TranslateAll(kind);
        if (query.MinimumNumberShouldMatch > 0)
            clauses["minimum_should_match"] = query.MinimumNumberShouldMatch;
        return Wrap("bool", clauses);
    }

    private static JsonObject TranslatePhrase(PhraseQuery query)
    {
        var (terms, positions, text) = (query.GetTerms(), query.GetPositions(), new TokenText());
        foreach (var (at, term) in terms.Index())
            text.Append(term.Text, positions[at] - positions[Math.Max(0, at - 1)]);
        return Wrap(
            "match_phrase",
            Wrap(terms[0].Field, new JsonObject { ["query"] = text.ToString(), ["boost"] = query.Boost })
        );
    }
}
