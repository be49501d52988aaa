using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Processes are added, replaced one after the other, as by an upgrade, and removed. Readers and senders do not notice.
/// </summary>
public abstract class RollingRestartTests(ITestOutputHelper output, double pagesPerSecond, double articlesPerSecond)
{
    private const int OpenPageCount = 40;
    private const int ProcessCount = 3;

    // New processes compile their code, which takes a core or more.
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(3);

    // The gateway has 198 of 200 pages in its cache. Rendering and Search make the others for each request.
    private const int CachedPagesPerUncached = 99;
    private static readonly string[] Uncached = ["/search?q=article+{0}", "/api/search?q=article+{0}"];

    private static readonly string[] Programs = ["gateway", "rendering", "ingestion", "search", "storage"];

    /// <summary>Starts a site, or finds the running one.</summary>
    protected abstract Task<TestSite> StartSiteAsync();

    [Fact]
    public async Task Replacing_and_scaling_every_program_under_load_fails_no_request_and_loses_no_article()
    {
        await using var site = await StartSiteAsync();
        var processes = (IScalableSite)site;
        var cached = await SteadyLoad.CreatePagesAsync(site);
        string[] paths =
        [
            .. Uncached.SelectMany(path =>
                Enumerable.Range(0, CachedPagesPerUncached).Select(number => cached[number % cached.Count]).Append(path)
            ),
        ];
        await using var pages = new OpenPages(site, OpenPageCount);
        await using var load = SteadyLoad.Start(site, paths, pagesPerSecond, articlesPerSecond);
        await RunStepAsync("warm-up", () => Task.Delay(WarmUp));
        foreach (var program in Programs)
        {
            await RunStepAsync($"{program} from 1 to {ProcessCount}", () =>
                processes.ScaleAsync(program, ProcessCount)
            );
            await RunStepAsync($"{program} replaced", () => processes.ReplaceAsync(program));
            await RunStepAsync($"{program} from {ProcessCount} to 1", () => processes.ScaleAsync(program, 1));
        }
        await load.FinishAsync();
        Assert.Empty(load.PageFailures);
        Assert.Empty(load.ArticleFailures);
        Assert.Empty(pages.Failures);
        Assert.InRange(pages.LongestPause, TimeSpan.Zero, LongestPause);
        await load.AssertNothingLostOrDoubledAsync();

        async Task RunStepAsync(string step, Func<Task> run)
        {
            var started = Stopwatch.GetTimestamp();
            await run();
            output.WriteLine(
                $"{step} in {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s; {load.Summary}; {pages.Summary}"
            );
        }
    }
}
