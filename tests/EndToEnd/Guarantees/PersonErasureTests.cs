using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Paywalls;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>One address is used as a reader and as staff, and then erased.</summary>
public sealed class PersonErasureTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    [Fact, Trait("level", "quick")]
    public async Task An_erased_person_is_left_only_where_a_declaration_gives_a_reason()
    {
        using var staff = await NewsroomClient.CreateAsync(Site, "administrator");
        using var letter = await TestNewsletter.CreateAsync(Site);
        var reader = await UseAsReaderAsync(staff.Email, letter);
        await UseAsStaffAsync(staff);
        var ownData = JsonNode.Parse(await reader.Browser.GetPageAsync(Me + "/export"))!["records"]!.AsObject();
        Assert.Equal(
            ["audience-codes", "audience-confirmations", "audience-members", "audience-readers", "audience-sessions"],
            ownData.Select(part => part.Key).Order()
        );
        var staffData = await SendAsync(Site, $"GET /api/people/{staff.Id}/data");
        Assert.Equal(staff.Email, staffData["newsroom-people.0.email"]);
        Assert.NotNull(staffData["newsroom-drafts.0.headline"]);
        Assert.DoesNotContain("hash", staffData.Text + ownData, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(
            ["audit", "codes", "confirmations", "links", "people", "readers"],
            Collections.FindWord(Site.Data, staff.Email).Order()
        );

        await reader.Browser.SendFormAsync(Me + "/erase");
        Assert.Equal(409, (await SendAsync(Site, $"DELETE /api/people/{staff.Id}")).Status);
        await SendAsync(Site, $"POST /api/people/{staff.Id}/disable");
        await letter.Desk.SubmitAsync($"/newsroom/people/{staff.Id}/erase");
        await Site.SettleAsync();

        // The bytes of the files include the indexes and the free pages.
        var address = Encoding.UTF8.GetBytes(staff.Email[..12]);
        Assert.Empty(Collections.FindWord(Site.Data, staff.Email));
        Assert.All(Directory.GetFiles(Site.Data, "audience.db*"), file =>
            Assert.Equal(-1, File.ReadAllBytes(file).AsSpan().IndexOf(address))
        );
        var named = Collections.FindWord(Site.Data, staff.Name);
        Assert.Subset(Collections.Reasons.Keys.ToHashSet(), named.ToHashSet());
        Assert.DoesNotContain("audit", named);
        Assert.DoesNotContain("audit", Collections.FindWord(Site.Data, staff.Id));
        var acts = await letter.Desk.GetPageAsync("/newsroom/audit?actor=erased");
        Assert.Contains("Erased person", acts);
        Assert.DoesNotContain(">127.0.0.1<", acts);
        Assert.Contains(">127.0.0.1<", await letter.Desk.GetPageAsync($"/newsroom/audit?actor={letter.Desk.Id}"));
        Assert.Contains("audit", Collections.FindWord(Site.Data, letter.Desk.Email));
    }

    [Fact]
    public async Task A_former_address_is_left_in_no_unused_code()
    {
        var reader = await SignInAsync();
        var moved = CreateReader();
        await reader.RequestCodeAsync();

        var form = await reader.Browser.SubmitAsync(Me + "/address", ("email", moved.Email));
        await reader.Browser.SubmitAsync(form, ("code", moved.Code));

        Assert.Empty(Collections.FindWord(Site.Data, reader.Email));
        Assert.Contains(moved.Email, await reader.Browser.GetPageAsync(Me));
    }

    private async Task<TestMember> UseAsReaderAsync(string email, TestNewsletter letter)
    {
        await letter.ImportAsync($"email\n{email}\n");
        await letter.SendAsync();
        var reader = await SignInAsync(email);
        Site.Stripe.Pay(await reader.CheckOutAsync());
        await Site.Stripe.DeliverAsync();
        await reader.GrantAsync(MemberSite.Tier);
        await reader.GiveAsync((await PaidStory.PublishAsync(Site)).Story.Id);
        await reader.RequestCodeAsync();
        await reader.Browser.SendFormAsync("/_account", ("email", email), ("newsletter", letter.Id));
        return reader;
    }

    private async Task UseAsStaffAsync(NewsroomClient staff)
    {
        var article = new { headline = "The ferry is late", body = "<p>By an hour.</p>" };
        var draft =
            $"/newsroom/api/drafts/{(await staff.PostJsonAsync("/newsroom/api/drafts", new { article }))["id"]}";
        await staff.PostJsonAsync(draft + "/comments", new { text = "Checked." });
        await staff.PostJsonAsync(draft + "/publish", new { });
        await staff.SendFormAsync("/newsroom/mail/test");
        await staff.SendFormAsync("/newsroom/forgot-password", ("email", staff.Email));
        await SendAsync(Site, "POST /api/people/recovery-link", new { email = staff.Email });
        await Site.SettleAsync();
    }
}
