using System.Diagnostics;
using System.Text.RegularExpressions;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Text.Html;

namespace Broadsheet.Bench.Ingestion;

/// <summary>
/// Feeds: fields against gofeed's expectations and feedparser's, and every file within a second and 64 MB.
/// </summary>
internal static partial class FeedBench
{
    public static readonly Uri Address = new("http://127.0.0.1:8097/feed.xml");

    public static int Run(BenchArguments arguments)
    {
        var failed = GofeedBench.Run(arguments) + FeedparserBench.Run(arguments) + EveryFile(arguments);
        return failed > 0 ? 1 : 0;
    }

    /// <summary>The feed in a file, with its items as they were found.</summary>
    public static Result<ParsedFeed> Parse(string file, string? contentType = null) =>
        FeedReader.ReadUnfiltered(File.ReadAllBytes(file), contentType, Address);

    /// <summary>
    /// Text as it is compared: what a reader sees of it, tags gone even where they were escaped twice, and white space
    /// left out (where blocks end is not ours to say).
    /// </summary>
    public static string Plain(string? text) =>
        Space().Replace(HtmlCleaner.ExtractText(HtmlCleaner.ExtractText(text)) ?? "", "").Trim();

    private static int EveryFile(BenchArguments arguments)
    {
        Console.WriteLine("Every file: parsed, and each item normalised");
        Console.WriteLine(
            $"  {"folder", -26}{"files", 8}{"feeds", 8}{"refused", 9}{"crashed", 9}{"slowest ms", 12}{"most MB", 9}"
        );
        var failed = 0;
        var refusals = new RefusalTable();
        // The first files take longer, because the program starts with them.
        foreach (var file in arguments.Files("feeds/gofeed", "*.xml").Take(20))
            CanRead(file, new RefusalTable());
        foreach (var folder in Directory.EnumerateDirectories(Path.Combine(arguments.Corpora!, "feeds")).Order())
        {
            var (files, feeds, refused, crashed, slowest, most) = (0, 0, 0, 0, 0.0, 0.0);
            foreach (var file in arguments.Files(folder))
            {
                files++;
                var memory = GC.GetAllocatedBytesForCurrentThread();
                var clock = Stopwatch.StartNew();
                try
                {
                    if (CanRead(file, refusals))
                        feeds++;
                    else
                        refused++;
                }
                catch (Exception exception)
                {
                    crashed++;
                    Console.WriteLine($"    {file}: {exception.GetType().Name} {exception.Message}");
                }
                var (took, used) = (
                    clock.Elapsed.TotalMilliseconds,
                    (GC.GetAllocatedBytesForCurrentThread() - memory) / 1e6
                );
                if (took > 1_000 || used > 64)
                {
                    failed++;
                    Console.WriteLine($"    {file}: {took:0} ms, {used:0.0} MB allocated");
                }
                (slowest, most) = (Math.Max(slowest, took), Math.Max(most, used));
            }
            failed += crashed;
            Console.WriteLine(
                "  "
                    + $"{Path.GetFileName(folder), -26}{files, 8}{feeds, 8}{refused, 9}{crashed, 9}"
                    + $"{slowest, 12:0}{most, 9:0.0}"
            );
        }
        Console.WriteLine("  (MB: all that was allocated on the way, which is more than what is held at once)\n");
        Console.WriteLine(refusals.ToString(arguments.Verbose));
        return failed;
    }

    private static bool CanRead(string file, RefusalTable refusals)
    {
        var read = FeedReader.Read(File.ReadAllBytes(file), null, Address);
        if (!read.Ok)
        {
            refusals.AddFile(file, read.Problem.Detail);
            return false;
        }
        var defaults = new SourceDefaults
        {
            Key = "bench",
            Name = "Bench",
            Address = Address,
            Forgiving = true,
        };
        foreach (var reason in read.Value.Dropped)
            refusals.AddItem(file, reason);
        foreach (var draft in read.Value.Items)
            refusals.AddItem(
                file,
                draft.Headline is null
                    ? "It has a link and nothing else."
                    : ArticleNormalizer
                        .ToArticle(draft, defaults, DateTimeOffset.UnixEpoch.AddYears(60))
                        .Problem?.Detail
            );
        return true;
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Space();
}
