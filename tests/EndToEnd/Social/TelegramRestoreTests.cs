using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Social.Fakes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Social;

[Trait("level", "all")]
public sealed class TelegramRestoreTests
{
    [Theory, InlineData(true), InlineData(false)]
    public async Task A_restored_site_asks_about_each_article_that_may_have_been_posted_and_posts_new_ones(
        bool isChannelInBackup
    )
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        await using var account = await TestAccount.StartAsync(site, "Telegram", mode: null);
        if (isChannelInBackup)
            await ConnectAsync(site, account);
        var embargo = site.Now.AddMinutes(20);
        var scheduled = await SendAsync(site, "scheduled", embargo);
        var draft = await BeginDraftAsync(site, "Ferry returns");
        await site.SettleAsync();
        var folder = Path.Combine(site.Folder, "backup");
        Assert.Equal(0, (await CommandLine.RunAsync(site, "backup", folder)).ExitCode);
        if (!isChannelInBackup)
            await ConnectAsync(site, account);
        var lost = await SendAsync(site, "lost", embargo);
        await site.SettleAsync();
        foreach (var id in new[] { scheduled, lost })
            await ApiCall.SendAsync(site, $"PATCH /api/articles/{id}", new { embargo = site.Now });
        string[] posted = [scheduled, lost, await PublishAsync(site, draft, null)];
        foreach (var id in posted)
            await account.WaitForAsync(id);

        await using var restored = new OneProcessSite();
        await restored.InitializeAsync();
        await restored.AdvanceAsync(TimeSpan.FromMinutes(5));
        Assert.Equal(0, (await CommandLine.RunAsync(restored, "restore", folder)).ExitCode);
        await restored.AdvanceAsync(TimeSpan.FromMinutes(1));
        var connected = await ApiCall.SendAsync(restored, "GET /api/social/accounts");
        if (isChannelInBackup)
        {
            var channel = JsonNode.Parse(connected.Text)![0]!["id"];
            await ApiCall.SendAsync(restored, $"PUT /api/social/accounts/{channel}", new { token = FakeNetwork.Token });
        }
        else
            await ConnectAsync(restored, account);
        await SendAsync(restored, "lost", embargo);
        await PublishAsync(restored, draft, embargo);
        var fresh = await PublishAsync(restored, await BeginDraftAsync(restored, "Bridge opens"), embargo);
        await restored.SettleAsync();
        await restored.AdvancePastAsync(embargo);

        await account.WaitForAsync(fresh);
        foreach (var id in posted)
        {
            await Poll.UntilAsync("the decision about the post", async () =>
                account.Network.List(id).Count > 1
                || (await ApiCall.SendAsync(restored, $"GET /api/social/articles/{id}")).Text.Contains("\"Unknown\"")
            );
            Assert.Single(account.Network.List(id));
        }
    }

    [Fact]
    public async Task An_article_with_an_unreadable_time_of_drafting_is_rejected()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        var story = new TestStory(site);

        var reply = await story.SendAsync("POST /api/articles?drafted=yesterday", story.Create());

        Assert.Equal(400, reply.Status);
        Assert.Contains("drafted: give a time", reply.Text);
    }

    private static async Task ConnectAsync(TestSite site, TestAccount account)
    {
        var order = new
        {
            network = "Telegram",
            account.Server,
            name = "paper",
            token = FakeNetwork.Token,
            mode = "All",
        };
        Assert.Equal(200, (await ApiCall.SendAsync(site, "POST /api/social/accounts", order)).Status);
    }

    private static async Task<string> SendAsync(TestSite site, string guid, DateTimeOffset embargo)
    {
        var article = new
        {
            guid,
            headline = $"The {guid} story",
            body = $"<p>It was {guid}.</p>",
            embargo,
        };
        return (await ApiCall.SendAsync(site, "POST /api/articles", article))["id"]!;
    }

    private static async Task<string> BeginDraftAsync(TestSite site, string headline)
    {
        var article = new { headline, body = $"<p>{headline} today.</p>" };
        return (await ApiCall.SendAsync(site, "POST /api/drafts", new { article }))["id"]!;
    }

    private static async Task<string> PublishAsync(TestSite site, string draft, DateTimeOffset? time)
    {
        var reply = await ApiCall.SendAsync(site, $"POST /api/drafts/{draft}/publish", new { time });
        Assert.True(reply.Status == 200, reply.Text);
        return reply["articleId"]!;
    }
}
