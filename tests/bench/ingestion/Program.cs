using Broadsheet.Bench.Ingestion;

// Measures the readers against material that others wrote, and prints a table. Not part of the test run.
var commands = new Dictionary<string, (string About, Func<BenchArguments, int> Run)>
{
    ["feeds"] = (
        "fields that match other parsers' test suites, and whether every feed file stays within the limits",
        FeedBench.Run
    ),
    ["wires"] = ("articles parsed from ninjs, NewsML-G2 and NITF examples, and rejections", AgencyBench.Run),
    ["news"] = ("ordinary news as RSS, ninjs and saved text: lost text, reviews and time", NewsBench.Run),
    ["html"] = ("article pages: text kept and dropped, titles, dates, time and memory", HtmlPageBench.Run),
    ["duplicates"] = ("near-duplicate pairs found: recall, precision, time and memory", DuplicateBench.Run),
    ["limits"] = ("processor time of hostile input at its size limit; needs no corpora", LimitBench.Run),
};

if (args.Length == 0 || args.Contains("--help") || !commands.TryGetValue(args[0], out var command))
{
    Console.WriteLine("tests/bench/ingestion/run COMMAND [--corpora FOLDER] [--verbose] [--no-build] [WORD…]\n");
    foreach (var (name, (about, _)) in commands)
        Console.WriteLine($"  {name, -12}{about}");
    Console.WriteLine(
        "  sources     a thousand sources for ten minutes on an all-in-one site: [--sources N] [--minutes "
            + "N] [--every MINUTES]"
    );
    Console.WriteLine(
        "  hostile     ten hostile feeds among a hundred ordinary ones, and the page latency: [--seconds "
            + "N] [--rate N]"
    );
    Console.WriteLine("  drop        ten thousand files, killed half way: [--files N] [--bad N]");
    Console.WriteLine(
        "\n  --corpora    folder with the corpora (default: $BROADSHEET_CORPORA)\n  --verbose    the "
            + "differences, one per line\n  --worst N    the N worst files with reasons (html)\n  --dump       folder "
            + "for extracted text (html)\n  WORD         only files whose path contains it, or inputs whose name "
            + "does (limits)"
    );
    return args.Contains("--help") ? 0 : 2;
}
var arguments = BenchArguments.Parse(args[1..]);
if (args[0] != "limits" && !Directory.Exists(arguments.Corpora))
{
    Console.WriteLine("Skipped: there are no corpora. Name their folder with --corpora or BROADSHEET_CORPORA.");
    return 0;
}
return command.Run(arguments);
