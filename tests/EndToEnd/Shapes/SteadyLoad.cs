using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Reads pages and sends articles at constant rates. Failures are recorded. Articles are sent again until they are
/// accepted, pages are not requested again.
/// </summary>
public sealed class SteadyLoad : IAsyncDisposable
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ArrivalTimeout = TimeSpan.FromMinutes(5);

    private readonly TestSite site;
    private readonly IReadOnlyList<string> paths;
    private readonly CancellationTokenSource stopping = new();
    private readonly HttpClient newConnections;
    private readonly ConcurrentDictionary<int, string> ids = new();
    private readonly ConcurrentQueue<string> pageFailures = new();
    private readonly ConcurrentQueue<string> articleFailures = new();
    private readonly List<double> pageTimes = [];
    private readonly long started = Stopwatch.GetTimestamp();
    private Task running = Task.CompletedTask;

    private SteadyLoad(TestSite site, IReadOnlyList<string> paths)
    {
        (this.site, this.paths) = (site, paths);
        newConnections = CreateClient(site);
    }

    /// <summary>Section of the articles.</summary>
    public string Section { get; } = "steady-" + Guid.NewGuid().ToString("N")[..6];

    /// <summary>Ids of the articles that were accepted so far.</summary>
    public IReadOnlyCollection<string> ArticleIds => [.. ids.Values];

    /// <summary>A sentence for each page that failed.</summary>
    public IReadOnlyCollection<string> PageFailures => pageFailures;

    /// <summary>A sentence for each time that an article was not accepted.</summary>
    public IReadOnlyCollection<string> ArticleFailures => articleFailures;

    /// <summary>The counts so far.</summary>
    public string Summary
    {
        get
        {
            lock (pageTimes)
            {
                var sorted = pageTimes.Order().ToList();
                var slow = sorted.ElementAtOrDefault(sorted.Count * 99 / 100);
                return $"{sorted.Count} pages read (p99 {slow:0} ms), "
                    + $"{pageFailures.Count} failed; {ids.Count} articles accepted, "
                    + $"{articleFailures.Count} tries failed";
            }
        }
    }

    /// <summary>Makes a section with articles, and returns pages that every gateway has in its cache.</summary>
    public static async Task<IReadOnlyList<string>> CreatePagesAsync(TestSite site)
    {
        var section = "kept-" + Guid.NewGuid().ToString("N")[..6];
        var ids = new List<string>();
        for (var number = 0; number < 10; number++)
            ids.Add(
                await site.PostArticleAsync(
                    new
                    {
                        guid = $"{section}-{number}",
                        section,
                        language = "en",
                        headline = $"Number {number} of {section}",
                        body = "<p>Words that stay.</p>",
                    }
                )
            );
        string[] paths = ["/", "/" + section, .. await Task.WhenAll(ids.Select(site.WaitForPathAsync))];
        using var newConnections = CreateClient(site);
        foreach (var path in paths)
            await Poll.UntilAsync($"{path} in every cache", async () =>
            {
                for (var read = 0; read < 6; read++)
                {
                    using var answer = await newConnections.GetAsync(path);
                    if (!answer.Headers.TryGetValues("X-Cache", out var states) || states.Single() != "hit")
                        return false;
                }
                return true;
            });
        return paths;
    }

    /// <summary>Starts reading pages in turn and sending articles, both at a constant rate.</summary>
    /// <param name="site">The site.</param>
    /// <param name="paths">Paths of the pages. <c>{0}</c> in a path becomes another number for each request.</param>
    /// <param name="pagesPerSecond">Pages that are read in a second.</param>
    /// <param name="articlesPerSecond">Articles that are sent in a second.</param>
    public static SteadyLoad Start(
        TestSite site,
        IReadOnlyList<string> paths,
        double pagesPerSecond,
        double articlesPerSecond
    )
    {
        var load = new SteadyLoad(site, paths);
        load.running = Task.WhenAll(
            load.RepeatAsync(pagesPerSecond, load.ReadPageAsync),
            load.RepeatAsync(articlesPerSecond, load.SendArticleAsync)
        );
        return load;
    }

    /// <summary>Ends the load. Articles that were not accepted yet are sent until they are.</summary>
    public async Task FinishAsync()
    {
        await stopping.CancelAsync();
        await running;
    }

    /// <summary>Waits until every accepted article is on the site, and asserts that each is there once.</summary>
    public async Task AssertNothingLostOrDoubledAsync()
    {
        await Poll.UntilAsync(
            $"{ids.Count} articles in search",
            async () => (await site.SearchAsync($"q=&section={Section}"))["total"]!.GetValue<int>() >= ids.Count,
            ArrivalTimeout
        );
        Assert.Equal(ids.Count, (await site.SearchAsync($"q=&section={Section}"))["total"]!.GetValue<int>());
        var expected = ids.Values.Order().ToList();
        await Poll.UntilAsync(
            "every article in its section",
            async () => (await site.ReadListedIdsAsync("/" + Section)).Distinct().Count() >= expected.Count,
            ArrivalTimeout
        );
        Assert.Equal(expected, (await site.ReadListedIdsAsync("/" + Section)).Order());
        var accepted = ids.Values.ToHashSet();
        var versions = (await site.Operator.GetStringAsync("/api/backup/articles"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!["versions"]!.AsArray())
            .Where(versions => accepted.Contains(versions[^1]!["article"]!["id"]!.GetValue<string>()))
            .ToList();
        Assert.Equal(expected.Count, versions.Count);
        Assert.All(versions, versions => Assert.Single(versions));
    }

    // Opens a connection for each request, so that a load balancer spreads them.
    private static HttpClient CreateClient(TestSite site) =>
        new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.Zero, UseProxy = false })
        {
            BaseAddress = site.Address,
            Timeout = TimeSpan.FromSeconds(10),
        };

    // Starts requests on a fixed schedule, even if earlier ones have not ended.
    private async Task RepeatAsync(double perSecond, Func<int, Task> request)
    {
        var open = new List<Task>();
        for (var number = 0; !stopping.IsCancellationRequested; number++)
        {
            var wait = TimeSpan.FromSeconds(number / perSecond) - Stopwatch.GetElapsedTime(started);
            if (wait > TimeSpan.Zero)
                await Task.Delay(wait, stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (stopping.IsCancellationRequested)
                break;
            open.RemoveAll(task => task.IsCompletedSuccessfully);
            open.Add(request(number));
        }
        await Task.WhenAll(open);
    }

    private async Task ReadPageAsync(int number)
    {
        var path = paths[number % paths.Count].Replace("{0}", $"{number}", StringComparison.Ordinal);
        var sent = Stopwatch.GetTimestamp();
        try
        {
            // Half of the requests use new connections.
            using var answer = await (number / paths.Count % 2 == 0 ? site.Reader : newConnections).GetAsync(path);
            if (answer.StatusCode != HttpStatusCode.OK)
                AddFailure(pageFailures, $"{path}: {(int)answer.StatusCode}");
        }
        catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
        {
            AddFailure(pageFailures, $"{path}: {exception.Message} {exception.InnerException?.Message}");
        }
        lock (pageTimes)
            pageTimes.Add(Stopwatch.GetElapsedTime(sent).TotalMilliseconds);
    }

    private void AddFailure(ConcurrentQueue<string> failures, string failure) =>
        failures.Enqueue($"{Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s: {failure}");

    private async Task SendArticleAsync(int number)
    {
        while (true)
        {
            try
            {
                using var answer = await site.Operator.PostAsJsonAsync(
                    "/api/articles",
                    new
                    {
                        guid = $"{Section}-{number}",
                        section = Section,
                        language = "en",
                        headline = $"Article {number} of {Section}",
                        body = $"<p>Told apart by the word {Section.Replace('-', 'x')}n{number}.</p>",
                    }
                );
                if (answer.StatusCode == HttpStatusCode.Accepted)
                {
                    ids[number] = await TestSite.ReadAcceptedIdAsync(answer);
                    return;
                }
                AddFailure(articleFailures, $"Article {number}: {(int)answer.StatusCode}");
            }
            catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
            {
                // The gateway is away, or was killed before it answered.
                AddFailure(
                    articleFailures,
                    $"Article {number}: {exception.Message} {exception.InnerException?.Message}"
                );
            }
            await Task.Delay(RetryPause);
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        newConnections.Dispose();
    }
}
