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
}
