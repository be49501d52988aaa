using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A restore neither takes an account away nor brings an erased one back.</summary>
public sealed class RestoredPeopleTests
{
    [Fact]
    public async Task A_member_who_signs_in_before_the_restore_has_brought_the_account_gets_it_back()
    {
        await using var origin = await StartAsync();
        await using var copy = await StartAsync();
        using var letter = await TestNewsletter.CreateAsync(origin);
        using var member = new TestMember(origin, origin.Relay, letter.GetAddress("ada"));
        await letter.AddReadersAsync("ada");
        await member.SignInAsync();
        origin.Stripe.Pay(await member.CheckOutAsync());
        await origin.Stripe.DeliverAsync();
        var before = await member.ReadAsync();
        var folder = Path.Combine(origin.Folder, "backup");
        await RunAsync(origin, "backup", folder);
        using var early = new TestMember(copy, copy.Relay, member.Email);
        await early.SignInAsync();
        await early.GrantAsync(MemberSite.Tier, copy.Now.AddDays(1));
        var earlyId = (await early.ReadAsync())["id"];

        for (var run = 0; run < 2; run++)
        {
            await RunAsync(copy, "restore", folder, "--continue");

            var after = await early.ReadAsync();
            Assert.Equal(before["id"], (await SendAsync(copy, $"GET /api/members/{earlyId}"))["id"]);
            Assert.Equal((before["id"], before["stripeCustomer"]), (after["id"], after["stripeCustomer"]));
            Assert.Equal(
                ("Stripe", "Api", null),
                (after["grants.0.origin"], after["grants.1.origin"], after["grants.2"])
            );
            var own = JsonNode.Parse(await early.Browser.GetPageAsync("/_account/me/export"))!;
            Assert.Equal((before["id"], letter.Id), ((string?)own["id"], (string?)own["mail"]!["newsletters"]![0]));
        }
    }

    [Fact]
    public async Task An_older_backup_neither_revives_erased_people_nor_harms_those_who_have_come_back()
    {
        await using var origin = await StartAsync();
        await using var copy = await StartAsync();
        using var staff = await NewsroomClient.CreateAsync(origin);
        using var member = await TestMember.CreateAsync(origin, origin.Relay, MemberSite.Tier);
        using var mover = await TestMember.CreateAsync(origin, origin.Relay);
        using var moved = new TestMember(origin, origin.Relay);
        var folder = Path.Combine(origin.Folder, "backup");
        await RunAsync(origin, "backup", folder);
        var first = (await RunAsync(origin, "backup", "list", folder)).Split(' ')[0];
        await mover.Browser.SubmitAsync(
            await mover.Browser.SubmitAsync("/_account/me/address", ("email", moved.Email)),
            ("code", moved.Code)
        );
        await mover.Browser.SendFormAsync("/_account/me/erase");
        await member.Browser.SendFormAsync("/_account/me/erase");
        await SendAsync(origin, $"POST /api/people/{staff.Id}/disable");
        await SendAsync(origin, $"DELETE /api/people/{staff.Id}");
        await RunAsync(origin, "backup", folder);

        await RunAsync(copy, "restore", folder, "--generation", first);

        Assert.All(new[] { member.Email, mover.Email, staff.Email, staff.Name }, word =>
            Assert.Empty(Collections.FindWord(copy.Data, word))
        );

        using var returned = new TestMember(copy, copy.Relay, member.Email);
        await returned.SignInAsync();
        using var rehired = new NewsroomClient(copy.Address);
        var token = await NewsroomClient.InviteAsync(copy, staff.Email, "writer");
        await rehired.SubmitAsync(
            "/newsroom/join",
            ("token", token.Split('=')[^1]),
            ("name", "Back Again"),
            ("password", NewsroomClient.Password)
        );

        await RunAsync(copy, "restore", folder, "--generation", first, "--continue");
        await RunAsync(copy, "restore", folder, "--continue");

        Assert.Equal("members", await returned.ReadLevelsAsync());
        Assert.Contains("Back Again", await rehired.GetPageAsync("/newsroom/account"));
    }

    [Fact]
    public async Task An_erased_reader_who_signs_in_before_an_older_restore_keeps_the_new_account_and_gets_no_mail()
    {
        await using var origin = await StartAsync();
        await using var copy = await StartAsync();
        using var letter = await TestNewsletter.CreateAsync(origin);
        using var member = new TestMember(origin, origin.Relay, letter.GetAddress("ada"));
        await letter.AddReadersAsync("ada");
        await member.SignInAsync();
        var folder = Path.Combine(origin.Folder, "backup");
        await RunAsync(origin, "backup", folder);
        var first = (await RunAsync(origin, "backup", "list", folder)).Split(' ')[0];
        await member.Browser.SendFormAsync("/_account/me/erase");
        await RunAsync(origin, "backup", folder);
        using var returned = new TestMember(copy, copy.Relay, member.Email);
        await returned.SignInAsync();

        await RunAsync(copy, "restore", folder, "--generation", first, "--continue");

        Assert.Equal("members", await returned.ReadLevelsAsync());
        Assert.DoesNotContain($"\"{letter.Id}\"", await returned.Browser.GetPageAsync("/_account/me/export"));
    }

    [Fact]
    public async Task Doctor_reports_a_members_account_that_no_address_leads_to()
    {
        await using var site = await StartAsync();
        var orphan = new
        {
            id = "orphan",
            readerId = "gone",
            grants = new[] { new { tier = MemberSite.Tier, origin = "Api" } },
            changed = site.Now,
        };
        await SendAsync(site, "POST /api/backup/audience-members", orphan);
        using var desk = await NewsroomClient.CreateAsync(site, "administrator");

        await desk.SubmitAsync("/newsroom/newsletters/release");

        await Doctor.AssertSaysAsync(site, "accounts that no address leads to: 1", "log");
    }

    private static async Task<MemberSite> StartAsync()
    {
        var site = new MemberSite();
        await site.InitializeAsync();
        await MemberSite.AddOffersAsync(site);
        return site;
    }

    private static async Task<string> RunAsync(TestSite site, params string[] arguments)
    {
        var (exitCode, output) = await CommandLine.RunAsync(site, arguments);
        Assert.True(exitCode == 0, output);
        return output;
    }
}
