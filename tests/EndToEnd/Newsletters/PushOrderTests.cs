using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Twenty alerts go to a fast and a slow push service, and Audience restarts after the tenth.</summary>
public sealed class PushOrderTests
{
    private const int Half = 10;

    [Fact]
    public async Task Alerts_arrive_in_order_at_a_slow_service_and_delay_no_other_in_all_in_one()
    {
        await using var site = new OneProcessSite();
        Configure(site.Settings);
        await site.InitializeAsync();

        await SendAlertsAsync(site, site.RestartAsync);
    }

    [Fact, Trait("level", "all")]
    public async Task Alerts_arrive_in_order_at_a_slow_service_and_delay_no_other_in_the_distributed_mode()
    {
        await using var site = new HostedSiteWithAudience();
        Configure(site.Settings);
        await site.InitializeAsync();

        await SendAlertsAsync(site, async () =>
        {
            await site.GetProgram("audience").StopAsync();
            await site.GetProgram("audience").StartAsync();
        });
    }

    private static void Configure(Dictionary<string, string> settings)
    {
        settings["Site__Notifications"] = "true";
        settings["Audience__AllowedNetworks__0"] = "127.0.0.1/32";
        settings["Audience__NotificationsPerDay"] = "100";
    }

    private static async Task SendAlertsAsync(TestSite site, Func<Task> restartAsync)
    {
        await using var slow = await SubscribeAsync(site);
        await using var fast = await SubscribeAsync(site);
        // These are marked later, the last one first.
        var running = new Stack<TestStory>();
        for (var number = 0; number < Half; number++)
        {
            running.Push(new(site));
            await running.Peek().PostAsync();
            site.SkipTime(TimeSpan.FromSeconds(2));
        }
        await site.SettleAsync();
        var marked = new List<string>();

        slow.Delay = Timeout.InfiniteTimeSpan;
        for (var number = 0; number < Half; number++)
        {
            var story = new TestStory(site);
            await story.PostAsync(new { urgency = 1 });
            await AddAsync(story);
        }
        await Poll.UntilAsync("the alerts at the fast service", () =>
        {
            site.SkipTime(TimeSpan.FromSeconds(1));
            return Task.FromResult(fast.Requests.Count == Half);
        });
        Assert.True(slow.Requests.Count < Half, "The fast service has waited for the one that hangs.");

        slow.Delay = TimeSpan.FromMilliseconds(200);
        await restartAsync();
        foreach (var story in running)
        {
            await story.SendAsync("PATCH", new { urgency = 1 });
            await AddAsync(story);
        }
        await site.SettleAsync();

        Assert.Equal(marked, fast.ArticleIds);
        Assert.Equal(marked, slow.ArticleIds);

        // Settling would wait for the slow service.
        async Task AddAsync(TestStory story)
        {
            await Poll.UntilAsync("the stored mark", async () =>
                await story.SendAsync("GET") is { Status: 200 } stored && stored["article.urgency"] == "1"
            );
            marked.Add(story.Id);
            await Poll.UntilAsync("the page", async () => await site.GetArticlePageAsync(story.Id) is not null);
            site.SkipTime(TimeSpan.FromSeconds(2));
        }
    }

    private static async Task<TestDevice> SubscribeAsync(TestSite site)
    {
        var device = await TestDevice.StartAsync();
        using var visitor = new NewsroomClient(site.Address);
        var saved = await visitor.SendFormAsync("/_account/push", [.. device.ListFields(), ("breaking", "true")]);
        Assert.Equal(204, saved.Status);
        return device;
    }
}
