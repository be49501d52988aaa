using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>The mail of an account, when the relay fails or the address changes.</summary>
public sealed class AccountMailTests(MemberSite site) : MemberTestBase(site)
{
    [Theory]
    [InlineData("451 4.3.0 try later")]
    [InlineData("550 5.4.5 Daily sending quota exceeded")]
    public async Task Codes_that_never_left_are_reported_and_use_up_no_limit(string reply)
    {
        var reader = CreateReader();
        Site.Relay.Answer("RCPT", reply);
        for (var attempt = 0; attempt < 11; attempt++)
            Assert.Equal(503, await PostAsync(reader, "/_account/sign-in", ("email", reader.Email)));
        Site.Relay.Answer("", null);

        await reader.SignInAsync();
        Assert.Equal(Free, await reader.ReadLevelsAsync());
    }

    [Fact]
    public async Task A_link_to_an_earlier_address_unsubscribes_and_shows_nothing_of_the_new_one()
    {
        using var letter = await TestNewsletter.CreateAsync(Site);
        await letter.AddReadersAsync("old");
        await letter.SendAsync();
        var link = TestNewsletter.FindLink(Site.Relay.ListTo(letter.GetAddress("old"))[0], "unsubscribe");
        var reader = await SignInAsync(letter.GetAddress("old"));
        var moved = CreateReader(letter.GetAddress("new"));
        await reader.Browser.SubmitAsync(
            await reader.Browser.SubmitAsync(Me + "/address", ("email", moved.Email)),
            ("code", moved.Code)
        );
        Assert.Contains(",true,", await letter.FindReaderAsync("new"));

        Assert.DoesNotContain(
            moved.Email,
            await Site.GetTextAsync(link) + await Site.GetTextAsync(link.Replace("unsubscribe", "manage"))
        );
        Assert.Equal(410, await ApiCall.GetStatusAsync(Site, link.Replace("unsubscribe", "export")));
        Assert.DoesNotContain("token=", (await moved.Browser.SendFormAsync(link)).Page);
        Assert.Contains(",false,", await letter.FindReaderAsync("new"));
    }

    [Fact]
    public async Task Trapped_requests_look_the_same_but_store_no_code_and_use_up_nothing()
    {
        var reader = CreateReader();
        foreach (var status in new[] { 302, 302, 302, 302, 429 })
            Assert.Equal(
                status,
                await PostAsync(reader, "/_account/sign-in", ("email", reader.Email), ("website", "x"))
            );

        Assert.Empty(Site.Relay.ListTo(reader.Email));
        Assert.Equal(
            ["codes"],
            Collections.FindWord(Site.Data, $"{reader.Email}\",\"codeHash\":\"\",\"linkHash\":\"\"")
        );
        await reader.SignInAsync();
        Assert.Equal(Free, await reader.ReadLevelsAsync());
    }

    [Fact]
    public async Task The_first_code_works_after_a_second_request_and_the_limit_of_a_day_says_so()
    {
        var reader = CreateReader();
        await reader.RequestCodeAsync();
        var first = reader.Code;

        Assert.Equal(
            400,
            await PostAsync(reader, await CreateReader(reader.Email).RequestCodeAsync(), ("code", first))
        );
        Assert.Equal(302, await PostAsync(reader, await reader.RequestCodeAsync(), ("code", first)));

        for (var count = 3; count < 10; count++)
        {
            await Site.AdvanceAsync(TimeSpan.FromMinutes(31));
            await reader.RequestCodeAsync();
        }
        Assert.Contains(
            "tomorrow",
            (await reader.Browser.SendFormAsync("/_account/sign-in", ("email", reader.Email))).Page
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_old_address_learns_of_a_change_but_not_of_the_new_one(bool isByAdministrator)
    {
        var reader = await SignInAsync();
        var moved = CreateReader();
        var id = (await reader.ReadAsync())["id"];
        using var desk = await OpenDeskAsync();

        if (isByAdministrator)
            await desk.SubmitAsync($"{Desk}/{id}/address", ("email", moved.Email));
        else
            await reader.Browser.SubmitAsync(
                await reader.Browser.SubmitAsync(Me + "/address", ("email", moved.Email)),
                ("code", moved.Code)
            );

        var notice = Site.Relay.ListTo(reader.Email)[^1].TextBody;
        Assert.Contains("has moved", notice);
        Assert.DoesNotContain(moved.Email, notice);
        Assert.Equal(id, (await moved.ReadAsync())["id"]);
    }
}
