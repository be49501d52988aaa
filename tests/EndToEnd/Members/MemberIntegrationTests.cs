using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Other systems list members, and hear of their changes.</summary>
public sealed class MemberIntegrationTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    [Fact]
    public async Task Only_a_webhook_that_asks_hears_of_joining_changing_and_leaving_and_gets_no_address()
    {
        var messages = new ConcurrentQueue<string>();
        await using var partner = await LocalWebServer.StartAsync(async context =>
            messages.Enqueue($"{context.Request.Path} {await JsonNode.ParseAsync(context.Request.Body)}")
        );
        var types = "member.created member.joined member.changed member.left member.erased".Split();
        var address = $"http://127.0.0.1:{partner.Port}/";
        await ApiCall.SendAsync(Site, "POST /api/webhooks", new { address });
        await ApiCall.SendAsync(Site, "POST /api/webhooks", new { address = address + "members", types });
        var reader = CreateReader();
        Func<Task>[] steps =
        [
            () => reader.SignInAsync(),
            () => reader.GrantAsync(MemberSite.Tier),
            () => reader.GrantAsync(MemberSite.Tier, Site.Now.AddHours(1)),
            () => Site.AdvanceAsync(TimeSpan.FromHours(2)),
            () => PostAsync(reader, Me + "/erase"),
        ];

        foreach (var (index, step) in steps.Index())
        {
            await step();
            // One round of the jobs queues the message, and the next delivers it.
            await Site.SettleAsync();
            await Site.ExpectAsync(types[index], () => Task.FromResult(messages.Count > index));
        }

        Assert.Equal(types.Length, messages.Count);
        Assert.All(messages, (message, index) => Assert.Matches($"^/members [^@]*{types[index]}[^@]*$", message));
        Assert.Contains(MemberSite.Tier, messages.ElementAt(1));
    }

    [Fact]
    public async Task Removing_a_tier_lists_its_payers_without_waiting_for_the_next_comparison()
    {
        var reader = await SignInAsync();
        Site.Stripe.Pay(await reader.CheckOutAsync());
        await Site.Stripe.DeliverAsync();
        using var desk = await OpenDeskAsync();

        await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { tiers = Array.Empty<object>() });

        // Settling would run the job by itself.
        await Poll.UntilAsync("the payer", async () =>
            (await desk.GetPageAsync(Desk + "/attention")).Contains(reader.Email)
        );
    }

    [Fact]
    public async Task The_list_and_the_export_need_the_scope_or_an_administrator()
    {
        var reader = CreateReader();
        await reader.GrantAsync(MemberSite.Tier);
        var other = await ApiCall.CreateKeyAsync(Site, new { scopes = "read write".Split() });
        using var desk = await OpenDeskAsync();
        using var editor = await NewsroomClient.CreateAsync(Site);

        foreach (var path in new[] { "/api/members?status=granted", "/api/members/export" })
        {
            Assert.Contains(reader.Email, await Site.Operator.GetStringAsync(path));
            Assert.Equal(403, (await ApiCall.SendAsync(Site, "GET " + path, null, other)).Status);
        }
        Assert.Contains("Exported the members", await desk.GetPageAsync("/newsroom/audit"));
        Assert.Contains("Api/supporter/", await desk.GetPageAsync(Desk + "/csv"));
        foreach (var page in new[] { "/csv", "/attention" })
            Assert.Equal(403, (int)(await editor.Http.GetAsync(Desk + page)).StatusCode);
        foreach (var query in new[] { "status=paid", "after=2" })
            Assert.Equal(400, (await ApiCall.SendAsync(Site, "GET /api/members?" + query)).Status);
    }
}
