using System.Collections.Concurrent;
using System.Text;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Social.Fakes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Social;

[Trait("level", "all")]
public sealed class SocialSecretTests
{
    private static readonly string Secret = FakeNetwork.Token.Split(':')[1];

    [Fact]
    public async Task No_log_trace_response_or_database_has_a_token()
    {
        await using var collector = new TraceCollector();
        await collector.StartAsync();
        var traces = new ConcurrentQueue<string>();
        collector.Received += spans => traces.Enqueue(Encoding.UTF8.GetString(spans));
        await using var site = new AllInOneProcess { Settings = { ["Logging__LogLevel__System.Net"] = "Trace" } };
        foreach (var setting in collector.Settings)
            site.Settings[setting.Key] = setting.Value;
        await site.InitializeAsync();
        await using var account = await TestAccount.StartAsync(site, "Telegram");
        account.Network.AcceptedToken = "revoked";
        var story = new TestStory(site);
        await story.PostAsync();

        await Poll.UntilAsync("the failure in the status", async () =>
            (await story.SendAsync("GET /api/status")).Text.Contains("Unauthorized")
        );
        await Poll.UntilAsync("the spans", () => Task.FromResult(traces.Any(spans => spans.Contains(account.Server))));
        Assert.Contains("Unauthorized", site.Server.Output);
        Assert.DoesNotContain(Secret, site.Server.Output + string.Concat(traces));
        foreach (var path in new[] { "status", "social/accounts", "social/articles/" + story.Id })
            Assert.DoesNotContain(Secret, (await story.SendAsync("GET /api/" + path)).Text);
        Assert.Empty(Collections.FindWord(site.Data, Secret));
    }

    [Fact]
    public async Task A_restored_site_waits_for_the_token_and_then_finds_the_posts_that_its_backup_lacks()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        await using var account = await TestAccount.StartAsync(site, "Bluesky");
        var story = new TestStory(site);
        await story.PostAsync();
        await account.WaitForAsync(story.Id);
        var folder = Path.Combine(site.Folder, "backup");
        Assert.Equal(0, (await CommandLine.RunAsync(site, "backup", folder)).ExitCode);
        await story.SendAsync("PATCH", new { headline = "Replaced", notes = new[] { new { text = "Sorry." } } });
        await account.WaitForAsync(story.Id, "Replaced");

        await using var restored = new OneProcessSite();
        await restored.InitializeAsync();
        Assert.Equal(0, (await CommandLine.RunAsync(restored, "restore", folder)).ExitCode);
        await ApiCall.SendAsync(restored, $"POST /api/articles/{story.Id}/kill", new { reason = "Wrong" });
        await restored.SettleAsync();
        Assert.Contains(
            "\"needsPerson\":true",
            (await ApiCall.SendAsync(restored, $"GET /api/articles/{story.Id}/kill")).Text
        );
        Assert.Single(account.Network.Posts);

        await ApiCall.SendAsync(restored, $"PUT /api/social/accounts/{account.Id}", new { token = FakeNetwork.Token });
        await account.WaitForRemovalAsync(story.Id);
    }

    [Fact]
    public async Task A_restored_site_asks_before_it_posts_a_scheduled_article_of_its_backup_to_Telegram()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        await using var account = await TestAccount.StartAsync(site, "Telegram");
        var story = new TestStory(site);
        var embargo = site.Now.AddMinutes(20);
        await story.PostAsync(new { embargo });
        await site.SettleAsync();
        var folder = Path.Combine(site.Folder, "backup");
        Assert.Equal(0, (await CommandLine.RunAsync(site, "backup", folder)).ExitCode);
        await story.SendAsync("PATCH", new { embargo = site.Now });
        await account.WaitForAsync(story.Id);

        await using var restored = new OneProcessSite();
        await restored.InitializeAsync();
        await restored.AdvanceAsync(TimeSpan.FromMinutes(5));
        Assert.Equal(0, (await CommandLine.RunAsync(restored, "restore", folder)).ExitCode);
        await account.ReconnectAsync(restored);
        await restored.AdvancePastAsync(embargo);
        await Poll.UntilAsync("the question for an editor", async () =>
            (await ApiCall.SendAsync(restored, $"GET /api/social/articles/{story.Id}")).Text.Contains("\"Unknown\"")
        );
        Assert.Single(account.Network.Posts);

        var fresh = new TestStory(restored);
        await fresh.PostAsync(new { firstPublished = restored.Now });
        await account.WaitForAsync(fresh.Id);
    }
}
