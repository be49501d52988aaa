using System.Diagnostics;

namespace Broadsheet.Bench.Search;

/// <summary>Two-word queries over many articles.</summary>
internal static class SearchSpeedBench
{
    private const int Warm = 1_500;

    // The engines take turns after this many queries, so that a busy machine slows both alike.
    private const int Turn = 100;

    public static void Run(string corpora, IReadOnlyList<string> places, int articles, int queries)
    {
        var reuters = new ReutersArticles(corpora);
        var engines = places
            .Select(place => (Index: new BenchIndex(place), Times: new List<double>(), Processor: new List<double>()))
            .ToList();
        foreach (var engine in engines)
            Build(engine.Index, reuters, articles);

        var (random, totals) = (new Random(1), new List<int>());
        foreach (
            var (turn, asked) in Enumerable
                .Range(0, Warm + queries)
                .Select(_ => reuters.Query(random))
                .Chunk(Turn)
                .Index()
        )
        foreach (var (index, times, processor) in engines)
        {
            var used = index.ProcessorTime;
            var answers = asked
                .Select(query => (Began: Stopwatch.GetTimestamp(), index.Find(query).Total))
                .Select(answer => (answer.Total, Took: Stopwatch.GetElapsedTime(answer.Began).TotalMilliseconds))
                .ToList();
            if (turn < Warm / Turn)
                continue;
            processor.Add((index.ProcessorTime - used).TotalMilliseconds);
            times.AddRange(answers.Select(answer => answer.Took));
            totals.AddRange(answers.Select(answer => answer.Total));
        }
        Console.WriteLine(
            $"{queries:N0} two-word queries; matching articles: median {GetQuantile(totals, 0.5):N0}, "
                + $"p99 {GetQuantile(totals, 0.99):N0}"
        );
        Console.WriteLine(
            $"{"milliseconds", -12}{"articles", 11}{"mean", 8}{"p50", 8}{"p90", 8}"
                + $"{"p99", 8}{"most", 8}{"CPU", 8}  index"
        );
        foreach (var (index, times, processor) in engines)
        {
            Console.WriteLine(
                $"{index.Name, -12}{index.Count, 11:N0}{times.Average(), 8:0.0}{GetQuantile(times, 0.5), 8:0.0}"
                    + $"{GetQuantile(times, 0.9), 8:0.0}{GetQuantile(times, 0.99), 8:0.0}{times.Max(), 8:0.0}"
                    + $"{processor.Sum() / times.Count, 8:0.0}  {index.DescribeSize()}"
            );
        }
        Console.WriteLine(
            $"this process: managed memory {GC.GetTotalMemory(true) / 1e6:0} MB, "
                + $"resident {Environment.WorkingSet / 1e6:0} MB"
        );
        engines.ForEach(engine => engine.Index.Dispose());
    }

    private static void Build(BenchIndex index, ReutersArticles reuters, int articles)
    {
        const int Step = 10_000;
        var (there, began, used) = (index.Count, Stopwatch.GetTimestamp(), index.ProcessorTime);
        if (there >= articles)
            return;
        // An interrupted step has gaps, so it is repeated.
        for (var from = there / Step * Step; from < articles; from += Step)
        {
            index.Write(Enumerable.Range(from, Math.Min(Step, articles - from)).Select(reuters.Article));
            if (from % 50_000 == 0)
                Console.Error.WriteLine(
                    $"{index.Name}: {index.Count:N0} articles after {Stopwatch.GetElapsedTime(began).TotalSeconds:0} s"
                );
        }
        Console.WriteLine(
            $"{index.Name}: {articles - there:N0} articles added in "
                + $"{Stopwatch.GetElapsedTime(began).TotalSeconds:0} s, "
                + $"{(index.ProcessorTime - used).TotalSeconds:0} s of CPU"
        );
    }

    private static T GetQuantile<T>(List<T> values, double share) =>
        values.Order().ElementAt((int)((values.Count - 1) * share));
}
