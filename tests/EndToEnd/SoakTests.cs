using System.Diagnostics;
using System.Globalization;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// A constant load for <c>BROADSHEET_TEST_SOAK</c> seconds: memory, handles and queues do not grow. The disk grows with
/// the articles.
/// </summary>
[Collection("whole machine")]
[Trait("duration", "long")]
public sealed class SoakTests(ITestOutputHelper output)
{
    private const double PagesPerSecond = 500;
    private const double ArticlesPerSecond = 10;
    private const int SampleCount = 24;
    private static readonly string[] Servers =
    [
        "gateway",
        "ingestion",
        "storage",
        "search",
        "rendering",
        "rabbitmq",
        "mongodb",
    ];

    private static readonly TimeSpan Length = TimeSpan.FromSeconds(
        double.Parse(Environment.GetEnvironmentVariable("BROADSHEET_TEST_SOAK") ?? "120", CultureInfo.InvariantCulture)
    );

    [Fact]
    public async Task Memory_handles_and_queues_stay_flat()
    {
        await using var site = new SiteWithOwnServers();
        await site.InitializeAsync();
        var paths = await SteadyLoad.CreatePagesAsync(site);
        await using var load = SteadyLoad.Start(site, paths, PagesPerSecond, ArticlesPerSecond);
        var samples = new List<Sample>();
        var names = string.Concat(Servers.Select(name => $"{name, 15}"));
        output.WriteLine($"{"s", 5}{"articles", 9}{"queued", 7}{"MB", 6} {names}");
        var started = Stopwatch.GetTimestamp();
        for (var number = 1; number <= SampleCount; number++)
        {
            // Taking a sample can last longer than the interval.
            var pause = Length * number / SampleCount - Stopwatch.GetElapsedTime(started);
            if (pause > TimeSpan.Zero)
                await Task.Delay(pause);
            var sample = new Sample(
                [.. Servers.Select(name => site[name].ReadUsage())],
                await ReadQueueLengthAsync(site),
                ReadDiskSize(site.Folder)
            );
            samples.Add(sample);
            output.WriteLine(
                $"{Stopwatch.GetElapsedTime(started).TotalSeconds, 5:0}{load.ArticleIds.Count, 9}{sample.Queued, 7}"
                    + $"{sample.Disk >> 20, 6} "
                    + string.Concat(sample.Usage.Select(usage => $"{usage.Memory >> 20, 8} MB{usage.Handles, 4}"))
            );
        }
        await load.FinishAsync();
        output.WriteLine(load.Summary);
        Assert.Empty(load.PageFailures);
        await load.AssertNothingLostOrDoubledAsync();

        // Compares the second quarter, after the warm-up, with the last one.
        for (var server = 0; server < Servers.Length; server++)
        {
            var (early, late) = (Average(samples[6..12], server), Average(samples[18..], server));
            Assert.True(late.Memory < early.Memory * 1.2 + (20 << 20), $"{Servers[server]}: {early} became {late}");
            Assert.True(late.Handles < early.Handles * 1.1 + 10, $"{Servers[server]}: {early} became {late}");
        }
        Assert.All(samples, sample => Assert.InRange(sample.Queued, 0, 100));
    }

    private static (double Memory, double Handles) Average(List<Sample> samples, int server) =>
        (
            samples.Average(sample => sample.Usage[server].Memory),
            samples.Average(sample => sample.Usage[server].Handles)
        );

    private static async Task<double> ReadQueueLengthAsync(DistributedSite site)
    {
        using var client = new HttpClient();
        var texts = await Task.WhenAll(
            site.MetricsAddresses.Values.Select(address => client.GetStringAsync(new Uri(address, "/metrics")))
        );
        return texts
            .SelectMany(text => text.Split('\n'))
            .Where(line => line.StartsWith("broadsheet_queue_messages{", StringComparison.Ordinal))
            .Sum(line => double.Parse(line[(line.IndexOf('}') + 2)..].Split(' ')[0], CultureInfo.InvariantCulture));
    }

    private static long ReadDiskSize(string folder)
    {
        var size = 0L;
        foreach (var file in new DirectoryInfo(folder).EnumerateFiles("*", SearchOption.AllDirectories))
            try
            {
                size += file.Length;
            }
            catch (FileNotFoundException)
            {
                // The file has just been deleted.
            }
        return size;
    }

    private sealed record Sample(IReadOnlyList<(long Memory, int Handles)> Usage, double Queued, long Disk);
}
