using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>
/// Processes are stopped and killed at random while articles are published, corrected and killed.
/// <c>BROADSHEET_TEST_SEED</c> sets the schedule.
/// </summary>
[Trait("level", "all")]
public sealed class WebhookRestartTests
{
    private const int ArticlesPerRound = 12;

    private readonly Random random = new(
        int.TryParse(Environment.GetEnvironmentVariable("BROADSHEET_TEST_SEED"), out var seed) ? seed : 1
    );

    [Fact]
    public async Task Every_receiver_gets_the_last_state_of_every_article_from_all_in_one()
    {
        await using var site = new AllInOneProcess();
        await site.InitializeAsync();
        await RunAsync(site, [site.Server]);
    }

    [Fact]
    [Trait("duration", "long")]
    public async Task Every_receiver_gets_the_last_state_of_every_article_from_a_distributed_site()
    {
        await using var site = new DistributedSite();
        await site.InitializeAsync();
        await RunAsync(site, site.Instances);
    }

    private static async Task SendAsync(Task<TestStory.Reply> request)
    {
        var reply = await request;
        Assert.True(reply.Status == 202, reply.Text);
    }

    private async Task RunAsync(TestSite site, IReadOnlyList<ServerProcess> processes)
    {
        await using var fast = await WebhookReceiver.AddAsync(site);
        await using var slow = await WebhookReceiver.AddAsync(site, TimeSpan.FromMilliseconds(500));
        var (live, killed) = (new List<TestStory>(), new List<TestStory>());
        var stops = processes
            .SelectMany(process => new[] { (process, IsKill: false), (process, IsKill: true) })
            .ToArray();
        random.Shuffle(stops);
        await PublishAsync();
        foreach (var (process, isKill) in stops)
        {
            // A first version that is killed before it is announced reaches nobody.
            await Task.WhenAll(live.Select(story => site.WaitForPathAsync(story.Id)));
            var doomed = live.Where(_ => random.Next(2) == 0).ToList();
            live.RemoveAll(doomed.Contains);
            killed.AddRange(doomed);
            await Task.WhenAll(
                live.Select(story =>
                    SendAsync(story.PostAsync(new { headline = $"Corrected {killed.Count} {story.Marker}" }))
                )
            );
            await Task.WhenAll(
                PublishAsync(),
                Task.WhenAll(doomed.Select(story => SendAsync(story.SendAsync("DELETE"))))
            );
            await Task.Delay(random.Next(100));
            await (isKill ? process.KillAsync() : process.StopAsync());
            await process.StartAsync();
            if (site is DistributedSite distributed)
                await distributed.WaitUntilServingAsync();
        }

        await Poll.UntilAsync(
            "the last state of every article at both receivers",
            async () =>
            {
                foreach (var story in live.Concat(killed))
                {
                    var stored = await story.SendAsync("GET");
                    var state = killed.Contains(story) ? "killed" : "published";
                    if (
                        (stored["waiting"], stored["state"]) != ("0", state)
                        || new[] { fast, slow }.Any(receiver =>
                            receiver.List(story.Id) is not [.., var last] || $"{last.Version}" != stored["version"]
                        )
                    )
                        return false;
                }
                return true;
            },
            TimeSpan.FromMinutes(1)
        );
        Assert.All(killed, story => Assert.Equal("article.killed", fast.List(story.Id)[^1].Type));

        async Task PublishAsync()
        {
            var added = Enumerable.Range(0, ArticlesPerRound).Select(_ => new TestStory(site)).ToList();
            await Task.WhenAll(added.Select(story => SendAsync(story.PostAsync())));
            live.AddRange(added);
        }
    }
}
