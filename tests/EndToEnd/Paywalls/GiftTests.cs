using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>A gift link keeps its word, and its reader is offered nothing that would be refused.</summary>
public sealed class GiftTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    private const string Ended = "This gift link has expired or was revoked.";

    [Fact]
    public async Task A_link_outlasts_its_giver_s_membership_and_says_when_it_has_ended()
    {
        await TestThread.ConfigureAsync(Site);
        var (paid, giver, friend) = (await PaidStory.PublishAsync(Site), await SignInAsync(), CreateReader());
        await giver.GrantAsync(MemberSite.Tier, Site.Now.AddDays(2));
        var link = await giver.GiveAsync(paid.Story.Id);
        await Site.AdvanceAsync(TimeSpan.FromDays(13));

        var page = await OpenAsync();

        Assert.Contains(paid.Word, page);
        Assert.DoesNotMatch("Give this article|Anybody with a confirmed", page);
        Assert.DoesNotContain(paid.Word, await giver.Browser.GetPageAsync(paid.Path));
        await Site.AdvanceAsync(TimeSpan.FromDays(2));
        page = await OpenAsync();
        Assert.DoesNotContain(paid.Word, page);
        Assert.Contains(Ended, page);
        Assert.DoesNotContain(Ended, await Site.GetTextAsync(paid.Path));

        async Task<string> OpenAsync()
        {
            using var response = await friend.Browser.Http.GetAsync(link);
            return await friend.Browser.GetPageAsync(response.Headers.Location!.OriginalString);
        }
    }

    [Fact]
    public async Task A_reader_without_the_tier_gets_no_button_to_give()
    {
        var (paid, reader) = (await PaidStory.PublishAsync(Site), await SignInAsync());

        using var response = await reader.Browser.Http.GetAsync("/_account/gift?article=" + paid.Story.Id);

        Assert.Contains("does not include", await response.Content.ReadAsStringAsync());
    }
}
