using System.Reflection;
using System.Text.Json.Nodes;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Followers;

/// <summary>
/// Takes every follower through a publication and a kill, while something goes wrong. The article has a page, a search
/// result, webhook messages and a social post, and lends its picture to another article's slot on a front.
/// </summary>
public sealed class FollowerContractTests : IAsyncLifetime
{
    private static readonly TimeSpan CatchUp = ArticleFollower.Interval + TimeSpan.FromMinutes(1);

    private static readonly Dictionary<string, string> Unknown = Expect("0", webhook: "", front: "1");
    private static readonly Dictionary<string, string> Published = Expect("1", "article.published", front: "1");
    private static readonly Dictionary<string, string> Killed = Expect("0", "article.published article.killed", "0");

    private FollowedSite site = new();
    private WebhookReceiver webhook = null!;
    private TestAccount account = null!;
    private TestPicture picture = null!;

    private TestStory Story => picture.Story;

    public async ValueTask InitializeAsync()
    {
        await site.InitializeAsync();
        var other = new TestStory(site);
        await other.PostAsync();
        await site.AdvanceAsync(TimeSpan.FromSeconds(1));
        picture = await TestPicture.UploadAsync(site);
        var slots = new[] { new { articleId = other.Id, picture = new { mediaId = picture.Id } } };
        var draft = await ApiCall.SendAsync(site, "PUT /api/site/fronts/home/draft", new { slots }, "If-Match: 1");
        Assert.True(draft.Status == 200, draft.Text);
        webhook = await WebhookReceiver.AddAsync(site);
        account = await TestAccount.StartAsync(site, "Mastodon");
        await site.SettleAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await account.DisposeAsync();
        await webhook.DisposeAsync();
        await site.DisposeAsync();
    }

    [Fact, Trait("level", "quick")]
    public async Task Lost_events_are_made_up_for_within_minutes()
    {
        var followers = site.Services.GetServices<Job>().OfType<ArticleFollower>();
        Assert.Equal(Killed.Keys.Order(), followers.Select(follower => follower.ToString()).Order());
        site.Trap.IsSet = true;

        await PublishAsync();
        await AssertAsync(Unknown);
        await site.AdvanceAsync(CatchUp);
        await AssertAsync(Published);

        await KillAsync();
        await AssertAsync(Published);
        await site.AdvanceAsync(CatchUp);
        await AssertAsync(Killed);
    }

    [Fact]
    public async Task While_the_broker_is_down_a_kill_reaches_every_follower_within_seconds()
    {
        await PublishAsync();
        await site.AdvanceAsync(CatchUp);
        site.Trap.IsSet = true;
        // The bus of one process cannot fail by itself.
        var stall = typeof(BusConnectionMonitor).GetMethod(
            "SetStalled",
            BindingFlags.Instance | BindingFlags.NonPublic
        )!;
        stall.Invoke(site.Services.GetRequiredService<BusConnectionMonitor>(), [true]);

        await KillAsync();
        await site.AdvanceAsync(TimeSpan.FromSeconds(10));

        await AssertAsync(Killed);
    }

    [Fact]
    public async Task Repeated_events_and_catch_ups_change_nothing()
    {
        site.Trap.IsSet = true;
        await PublishAsync();
        await site.ReplayAsync([.. site.Trap.Caught, .. site.Trap.Caught]);
        await AssertAsync(Published);
        await site.AdvanceAsync(CatchUp);
        await AssertAsync(Published);

        site.Trap.IsSet = true;
        await KillAsync();
        await site.ReplayAsync([.. site.Trap.Caught, .. site.Trap.Caught]);
        await AssertAsync(Killed);
        await site.AdvanceAsync(CatchUp);
        await AssertAsync(Killed);
    }

    [Fact]
    public async Task A_publication_that_arrives_after_its_kill_shows_nothing()
    {
        site.Trap.IsSet = true;
        await PublishAsync();
        await KillAsync();

        await site.ReplayAsync(site.Trap.Caught.Reverse());

        await AssertAsync(Expect("0", webhook: "article.killed", front: "0"));
    }

    [Fact]
    public async Task An_erasure_that_overtakes_the_event_of_its_kill_leaves_nothing()
    {
        await PublishAsync();
        site.Trap.IsSet = true;
        await KillAsync();
        Assert.InRange((await Story.SendAsync("POST /erase")).Status, 200, 202);

        await site.AdvanceAsync(CatchUp);

        Assert.Equal(404, await picture.GetStatusAsync());
        await AssertAsync(Killed);
    }

    [Fact]
    public async Task A_restart_makes_up_for_lost_events_at_once()
    {
        site.Trap.IsSet = true;
        await PublishAsync();
        await site.RestartAsync();
        await AssertAsync(Published);

        await KillAsync();
        await site.RestartAsync();
        await AssertAsync(Killed);
    }

    [Fact]
    public async Task A_restored_site_repeats_nothing_and_makes_up_for_what_the_backup_had_missed()
    {
        await PublishAsync();
        site.Trap.IsSet = true;
        await KillAsync();
        var backup = Path.Combine(site.Folder, "backup");
        Assert.Equal(0, (await CommandLine.RunAsync(site, "backup", backup)).ExitCode);
        await AssertAsync(Published);
        await using var lost = site;
        await lost.Server.StopAsync();

        site = new();
        await site.InitializeAsync();
        var restored = await CommandLine.RunAsync(site, "restore", backup);
        Assert.True(restored.ExitCode == 0, restored.Output);
        account = await account.ReconnectAsync(site);
        await site.AdvanceAsync(CatchUp);

        await AssertAsync(Killed);
    }

    // Release 0.6 kept a position in each webhook and social account, and none in fronts.
    [Fact]
    public async Task The_positions_of_the_last_release_are_continued_without_sending_anything_again()
    {
        var position = site.Now;
        await PublishAsync();
        await site.AdvanceAsync(CatchUp);
        site.Trap.IsSet = true;
        await KillAsync();
        await AssertAsync(Published);
        var webhookId = (await ApiCall.SendAsync(site, "GET /api/webhooks"))["0.id"]!;
        await site.Server.StopAsync();
        new RawRecords(site, "ingestion", "subscribers", webhookId).Change(record => record["caughtUp"] = position);
        new RawRecords(site, "ingestion", "socialAccounts", account.Id!).Change(record =>
            record["caughtUp"] = position
        );
        new RawRecords(site, "ingestion", "fronts", "home").Change(record => Assert.True(record.Remove("caughtUp")));
        site.SkipTime(TimeSpan.FromDays(2));

        await site.RestartAsync();

        await AssertAsync(Killed);
    }

    [Theory]
    [InlineData(30)]
    [InlineData(-30)]
    public async Task Lost_events_are_made_up_for_after_a_wrong_clock_is_corrected(int daysAhead)
    {
        site.SetClockError(TimeSpan.FromDays(daysAhead));
        await site.AdvanceAsync(CatchUp);
        site.SetClockError(TimeSpan.Zero);
        site.Trap.IsSet = true;

        await PublishAsync();
        await site.AdvanceAsync(CatchUp);
        await AssertAsync(Published);
        await KillAsync();
        await site.AdvanceAsync(CatchUp);
        await AssertAsync(Killed);
    }

    [Fact]
    public async Task The_status_shows_how_late_the_events_of_each_follower_are()
    {
        await PublishAsync();
        await site.AdvanceAsync(CatchUp);
        Assert.Equal(Killed.Keys.Order(), await ListLateAsync(atLeast: 0));
        Assert.Empty(await ListLateAsync(atLeast: 60));

        site.Trap.IsSet = true;
        await KillAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));
        await site.ReplayAsync(site.Trap.Caught);

        Assert.Equal(Killed.Keys.Order(), await ListLateAsync(atLeast: 60));
        Assert.Matches(@"social-articles: \d+ s behind", (await CommandLine.RunAsync(site, "status")).Output);

        await site.AdvanceAsync(CatchUp);
        await site.ReplayAsync(site.Trap.Caught);
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Empty(await ListLateAsync(atLeast: 1));
    }

    [Fact]
    public async Task While_events_arrive_nothing_reads_the_export_between_two_catch_ups()
    {
        await site.AdvanceAsync(CatchUp);
        var requests = site.WatchRequests();

        await PublishAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));

        await AssertAsync(Published);
        Assert.NotEmpty(requests);
        Assert.DoesNotContain("GET /articles/export", requests);
    }

    private static Dictionary<string, string> Expect(string shown, string webhook, string front) =>
        new()
        {
            ["read-model-catch-up"] = shown,
            ["search-catch-up"] = shown,
            ["social-articles"] = shown,
            ["webhook-catch-up"] = webhook,
            ["front-catch-up"] = front,
        };

    private async Task PublishAsync()
    {
        await Story.PostAsync(new { pictures = new[] { new { mediaId = picture.Id } } });
        await site.SettleAsync();
    }

    private async Task KillAsync()
    {
        Assert.Equal(202, (await Story.SendAsync("POST /kill", new { reason = "Wrong" })).Status);
        await site.SettleAsync();
    }

    private async Task AssertAsync(Dictionary<string, string> expected)
    {
        var front = await ApiCall.SendAsync(site, "GET /api/site/fronts/home");
        Dictionary<string, string> seen = new()
        {
            ["read-model-catch-up"] = await site.GetArticlePageAsync(Story.Id) is null ? "0" : "1",
            ["search-catch-up"] = $"{(await site.SearchAsync("q=" + Story.Marker))["total"]}",
            ["social-articles"] = $"{account.Network.List(Story.Id).Count}",
            ["webhook-catch-up"] = string.Join(' ', webhook.List(Story.Id).Select(message => message.Type)),
            ["front-catch-up"] = front.Text.Contains(picture.Id) ? "1" : "0",
        };
        Assert.Equal(string.Join(' ', expected), string.Join(' ', seen));
    }

    private async Task<IEnumerable<string>> ListLateAsync(int atLeast)
    {
        var status = JsonNode.Parse((await ApiCall.SendAsync(site, "GET /api/status")).Text)!;
        var late = status["processes"]![0]!["jobs"]!.AsArray().Where(job => (int?)job!["lagSeconds"] >= atLeast);
        return late.Select(job => (string)job!["name"]!);
    }
}
