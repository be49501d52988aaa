using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>The page that answers a browser's form has a URL, so a reload sends nothing.</summary>
public sealed class FormResultTests(FaultySite site) : IClassFixture<FaultySite>
{
    private readonly string word = "w" + Guid.NewGuid().ToString("N");

    [Fact]
    public async Task A_new_key_is_shown_again_to_its_browser_until_that_signs_out()
    {
        using var owner = await OpenAsync();
        using var colleague = await OpenAsync();

        var url = await AddKeyAsync(owner);

        var page = await owner.GetPageAsync(url);
        Assert.Contains(word, page);
        Assert.Equal(page, await owner.GetPageAsync(url));
        Assert.Single(Regex.Matches(await site.Operator.GetStringAsync("/api/keys"), word));
        await AssertExpiredAsync(colleague, url);
        await owner.SubmitAsync("/newsroom/sign-out");
        await AssertExpiredAsync(owner, url);
    }

    [Fact]
    public async Task A_result_expires_after_ten_minutes_and_says_that_nothing_was_sent_again()
    {
        using var owner = await OpenAsync();
        var url = await AddKeyAsync(owner);

        await site.AdvanceAsync(TimeSpan.FromMinutes(11));

        await AssertExpiredAsync(owner, url);
    }

    [Fact]
    public async Task A_reader_who_reloads_after_subscribing_gets_no_second_mail_and_no_cookie()
    {
        await site.GetOwnerAsync();
        using var reader = new NewsroomClient(site.Address);
        reader.Http.DefaultRequestHeaders.Accept.ParseAdd("text/html");
        var email = word + "@example.org";

        var url = await reader.SubmitAsync("/_account", ("email", email), ("newsletter", "letter"));

        Assert.Equal(await reader.GetPageAsync(url), await reader.GetPageAsync(url));
        await site.SettleAsync();
        Assert.Single(site.Relay.ListTo(email));
        Assert.Empty(reader.Cookies.GetAllCookies());
        await site.AdvanceAsync(TimeSpan.FromMinutes(11));
        using var late = await reader.Http.GetAsync(url);
        Assert.Equal("/_account", late.Headers.Location?.OriginalString);
    }

    private async Task<NewsroomClient> OpenAsync()
    {
        await site.GetOwnerAsync();
        var person = await NewsroomClient.CreateAsync(site, "administrator");
        person.Http.DefaultRequestHeaders.Accept.ParseAdd("text/html");
        return person;
    }

    private Task<string> AddKeyAsync(NewsroomClient owner) =>
        owner.SubmitAsync("/newsroom/keys/add", ("label", word), ("scope", "read"));

    private static async Task AssertExpiredAsync(NewsroomClient browser, string url)
    {
        using var response = await browser.Http.GetAsync(url);
        Assert.Equal(HttpStatusCode.Gone, response.StatusCode);
        Assert.Contains("was not sent again", await response.Content.ReadAsStringAsync());
    }
}
