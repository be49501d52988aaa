using System.Globalization;
using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Bench.Search;

/// <summary>
/// Judged collections: mean average precision of 1,000 hits, and normalised discounted cumulative gain of the first
/// ten.
/// </summary>
internal static class SearchQualityBench
{
    private const int Hits = 1_000;

    // Figures from the corpora's README for BM25 with k1 1.2, b 0.75 and Porter's stemmer.
    private static readonly (string Name, double Map, double Ndcg)[] Collections =
    [
        ("cacm", 0.324, 0.467),
        ("cisi", 0.219, 0.384),
        ("cranfield", 0.412, 0.511),
        ("vaswani", 0.285, 0.432),
    ];

    public static void Run(string corpora, IReadOnlyCollection<string> collections, IReadOnlyList<string?> engines)
    {
        Console.WriteLine(
            $"{"", -24}{"documents", 10}{"questions", 10}{"MAP", 8}{"BM25", 8}" + $"{"nDCG@10", 9}{"BM25", 8}"
        );
        foreach (var (name, map, ndcg) in Collections.Where(one => collections.Contains(one.Name)))
        foreach (var engine in engines)
        {
            var folder = Path.Combine(corpora, "search", name);
            using var index = BenchIndex.CreateTemporary(engine);
            var documents = Lines(folder, "corpus.jsonl");
            index.Write(
                documents.Select(document => new Article
                {
                    Id = document.GetProperty("_id").GetString()!,
                    Version = 1,
                    Language = "en",
                    Section = ["News"],
                    Headline = document.GetProperty("title").GetString() ?? "",
                    Body = "<p>" + WebUtility.HtmlEncode(document.GetProperty("text").GetString()) + "</p>",
                    FirstPublished = DateTimeOffset.UnixEpoch,
                    Updated = DateTimeOffset.UnixEpoch,
                    Source = new Source { Name = name },
                    Path = "/news/1970/01/01/x",
                })
            );
            var judged = File.ReadLines(Path.Combine(folder, "qrels.txt"))
                .Select(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
                .Where(parts => parts.Length >= 4)
                .GroupBy(parts => parts[0])
                .ToDictionary(
                    query => query.Key,
                    query =>
                        query
                            .GroupBy(parts => parts[2])
                            .ToDictionary(
                                same => same.Key,
                                same => double.Parse(same.First()[3], CultureInfo.InvariantCulture)
                            )
                );
            var scores = Lines(folder, "queries.jsonl")
                .Where(query => judged.ContainsKey(query.GetProperty("_id").ToString()))
                .Select(query =>
                    Score(index, query.GetProperty("text").GetString()!, judged[query.GetProperty("_id").ToString()])
                )
                .Where(score => !double.IsNaN(score.Map))
                .ToList();
            Console.WriteLine(
                $"{name, -12}{index.Name, -12}{documents.Count, 10:N0}{scores.Count, 10}"
                    + $"{scores.Average(score => score.Map), 8:0.000}"
                    + $"{map, 8:0.000}{scores.Average(score => score.Ndcg), 9:0.000}{ndcg, 8:0.000}"
            );
        }
    }

    private static (double Map, double Ndcg) Score(BenchIndex index, string query, Dictionary<string, double> judged)
    {
        var relevant = judged.Values.Count(grade => grade > 0);
        if (relevant == 0)
            return (double.NaN, 0);
        var ranked = index.Find(query, Hits).Hits.Select(hit => hit.Id);
        var (found, precision, gain) = (0, 0.0, 0.0);
        foreach (var (place, id) in ranked.Index())
        {
            if (judged.GetValueOrDefault(id) is var grade && grade <= 0)
                continue;
            precision += ++found / (place + 1.0);
            if (place < 10)
                gain += (Math.Pow(2, grade) - 1) / Math.Log2(place + 2);
        }
        var ideal = judged
            .Values.OrderDescending()
            .Take(10)
            .Select((grade, place) => (Math.Pow(2, grade) - 1) / Math.Log2(place + 2))
            .Sum();
        return (precision / relevant, gain / ideal);
    }

    private static List<JsonElement> Lines(string folder, string file) =>
        [
            .. File.ReadLines(Path.Combine(folder, file))
                .Where(line => line.Length > 0)
                .Select(line => JsonElement.Parse(line)),
        ];
}
