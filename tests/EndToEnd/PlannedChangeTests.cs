using System.Diagnostics;
using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A planned change survives a crash. <see cref="ArticleTimingTests"/> has plans that keep their time.</summary>
public abstract class PlannedChangeTests(TestSite site, ITestOutputHelper output)
{
    private readonly string run = Guid.NewGuid().ToString("N")[..8];

    /// <summary>Kills the process that makes planned changes.</summary>
    protected abstract Task KillAsync();

    /// <summary>Starts it again and waits until it is ready.</summary>
    protected abstract Task StartAsync();

    [Fact]
    public async Task A_change_whose_moment_falls_into_a_crash_is_made_after_it()
    {
        var (id, path) = await PostAsync();
        // A process has no clock to move. It rejects a time that has passed meanwhile, and then gets a later one.
        var moment = site.Now;
        for (var seconds = 1; !await TryPlanAsync(id, moment = site.Now.AddSeconds(seconds)); seconds *= 2)
            Assert.True(site.Now > moment, "The plan was rejected.");
        await KillAsync();
        if (moment - DateTimeOffset.UtcNow is { Ticks: > 0 } wait)
            await Task.Delay(wait);
        await StartAsync();
        var started = Stopwatch.GetTimestamp();
        await WaitForChangeAsync(path);
        output.WriteLine(
            $"{site.Shape}: visible {Stopwatch.GetElapsedTime(started).TotalMilliseconds:0} ms after the restart"
        );
    }

    private async Task<(string Id, string Path)> PostAsync()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = $"plan-{run}",
                headline = $"Plan {run}",
                section = "Plans " + run,
                language = "en",
                body = "<p>First words.</p>",
            }
        );
        return (id, await site.WaitForPathAsync(id));
    }

    private async Task<bool> TryPlanAsync(string id, DateTimeOffset time)
    {
        using var answer = await site.Operator.PostAsJsonAsync(
            $"/api/articles/{id}/plans",
            new { time, body = "<p>Now the planned words.</p>" }
        );
        return answer.IsSuccessStatusCode;
    }

    private async Task WaitForChangeAsync(string path) =>
        await site.ExpectAsync("the planned words", async () =>
            (await site.GetTextAsync(path)).Contains("planned words", StringComparison.Ordinal)
        );
}
