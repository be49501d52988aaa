using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using Broadsheet.Stores;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>MongoDB is stopped or frozen: requests that need it are refused quickly, and the log stays short.</summary>
[Collection("distributed with faults")]
[Trait("level", "all")]
public sealed class DatabaseOutageTests(SiteWithOwnServers site, ITestOutputHelper output)
{
    private const int MaxLineLength = 600;

    // Long enough for every loop that needs the database to fail more than once.
    private static readonly TimeSpan OutageLength = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan RequestInterval = TimeSpan.FromSeconds(0.5);
    private static readonly string[] ServicesWithDatabase = ["ingestion", "storage", "rendering"];

    private readonly SortedSet<string> answeredBeforeDriver = new(StringComparer.Ordinal);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Requests_are_refused_without_waiting_for_the_driver_and_the_outage_is_logged_once(bool isFrozen)
    {
        var database = site["mongodb"];
        var logged = ServicesWithDatabase.ToDictionary(name => name, name => site[name].Output.Length);
        var started = Stopwatch.GetTimestamp();
        await (isFrozen ? database.FreezeAsync() : database.KillAsync());
        try
        {
            await site.ExpectAsync("the outage noticed by all", () =>
                Task.FromResult(ServicesWithDatabase.All(name => ReadLines(name).Any(IsBeginning)))
            );
            output.WriteLine($"noticed by all after {Stopwatch.GetElapsedTime(started).TotalMilliseconds:0} ms");
            using var timer = new PeriodicTimer(RequestInterval);
            while (Stopwatch.GetElapsedTime(started) < OutageLength)
            {
                await timer.WaitForNextTickAsync();
                using var refused = await RaceDriverAsync("POST", () => PostAsync());
                Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
                Assert.NotNull(refused.Headers.RetryAfter);
                foreach (var path in new[] { "/search?q=" + Guid.NewGuid().ToString("N"), "/feed.xml" })
                    (await RaceDriverAsync(path.Split('?')[0], () => site.Reader.GetAsync(path))).Dispose();
            }
        }
        finally
        {
            if (isFrozen)
                await database.ThawAsync();
            else
                await database.StartAsync();
        }
        await site.WaitUntilServingAsync();
        Assert.Equal(["/feed.xml", "/search", "POST"], answeredBeforeDriver);
        await site.ExpectAsync("articles accepted again", async () =>
        {
            using var accepted = await PostAsync();
            return accepted.StatusCode == HttpStatusCode.Accepted;
        });
        await site.ExpectAsync("the end of the outage in all logs", () =>
            Task.FromResult(ServicesWithDatabase.All(name => ReadLines(name).Any(IsEnd)))
        );
        foreach (var name in ServicesWithDatabase)
        {
            var lines = ReadLines(name);
            output.WriteLine($"{name}:\n{string.Join('\n', lines)}");
            Assert.Single(lines, IsBeginning);
            Assert.Single(lines, IsEnd);
            Assert.True(lines.Length <= 12, $"{name} logged {lines.Length} lines.");
            Assert.All(lines, line => Assert.InRange(line.Length, 0, MaxLineLength));
        }

        string[] ReadLines(string name) =>
            site[name].Output[logged[name]..].Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static bool IsBeginning(string line) =>
        line.Contains("The database does not answer", StringComparison.Ordinal);

    private static bool IsEnd(string line) => line.Contains("The database answers again", StringComparison.Ordinal);

    private Task<HttpResponseMessage> PostAsync() =>
        site.Operator.PostAsJsonAsync(
            "/api/articles",
            new
            {
                guid = Guid.NewGuid().ToString(),
                section = "Outages",
                language = "en",
                headline = "Outage",
                body = "<p>Words.</p>",
            }
        );

    // A request that waited for the driver could never overtake a call of the driver that began before it.
    private async Task<HttpResponseMessage> RaceDriverAsync(string what, Func<Task<HttpResponseMessage>> request)
    {
        using var ended = new CancellationTokenSource();
        var driver = MongoDatabase.Open(site.MongoConnection, "probe").ListCollectionNamesAsync(null, ended.Token);
        var answer = await request();
        if (!driver.IsCompleted)
            answeredBeforeDriver.Add(what);
        await ended.CancelAsync();
        return answer;
    }
}
