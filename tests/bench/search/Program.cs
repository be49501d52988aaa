using System.Globalization;
using Broadsheet.Bench.Search;

// Measures Search by its own index, without the services round it. Not part of the test run.
const string Help = """
    Measures Search on its own index: latency of two-word queries over many articles, quality on judged corpora,
    and related articles.

      tests/bench/run search [--articles 1000000] [--folder FOLDER] [--queries 2000] [--corpora FOLDER]
                             [--only speed|quality|related] [--collections cacm,cisi,cranfield,vaswani]
                             [--opensearch http://localhost:9200/bench]

      --articles   size of the index; missing articles are added to the folder's index
      --folder     folder of the index, kept between runs (default: broadsheet-bench-search in the temporary folder)
      --opensearch URL with the name of an index, which is kept too; measures OpenSearch beside Lucene
      --corpora    folder with the public corpora (default: $BROADSHEET_CORPORA)

    The articles are copies of the Reuters newswire of 1987. In each copy every fourth word is replaced by a random one
    of the corpus. A query is two words of five letters and more from one article. A response has the first twenty
    hits with extracts, and the count of every section. Queries run one after another on one thread: pin the benchmark
    to one core with taskset. The judged corpora are searched with their original queries; 1,000 hits count.
    Related articles are right if the editors of the newswire gave both a common subject.
    """;

var options = new Dictionary<string, string>
{
    ["articles"] = "1000000",
    ["folder"] = Path.Combine(Path.GetTempPath(), "broadsheet-bench-search"),
    ["queries"] = "2000",
    ["corpora"] = Environment.GetEnvironmentVariable("BROADSHEET_CORPORA") ?? "",
    ["only"] = "",
    ["opensearch"] = "",
    ["collections"] = "cacm,cisi,cranfield,vaswani",
};
for (var at = 0; at < args.Length; at += 2)
{
    if (args[at] is "--help" or "-h" || at + 1 == args.Length || !options.ContainsKey(args[at].TrimStart('-')))
    {
        Console.WriteLine(Help);
        return args[at] is "--help" or "-h" ? 0 : 2;
    }
    options[args[at].TrimStart('-')] = args[at + 1];
}
if (!Directory.Exists(options["corpora"]))
{
    Console.WriteLine("Skipped: there are no corpora. Name their folder with --corpora or BROADSHEET_CORPORA.");
    return 0;
}
if (options["opensearch"] is { Length: > 0 } text && text.TrimEnd('/').Count(letter => letter == '/') != 3)
{
    Console.Error.WriteLine("--opensearch needs a URL with the name of an index, such as http://localhost:9200/bench.");
    return 2;
}

// Null stands for Lucene.
string?[] engines = options["opensearch"] is { Length: > 0 } url ? [null, url] : [null];
if (options["only"] is "" or "related")
    RelatedArticlesBench.Run(options["corpora"], engines);
if (options["only"] is "" or "quality")
    SearchQualityBench.Run(options["corpora"], options["collections"].Split(','), engines);
if (options["only"] is "" or "speed")
    SearchSpeedBench.Run(
        options["corpora"],
        [.. engines.Select(engine => engine ?? options["folder"])],
        int.Parse(options["articles"], CultureInfo.InvariantCulture),
        int.Parse(options["queries"], CultureInfo.InvariantCulture)
    );
return 0;
