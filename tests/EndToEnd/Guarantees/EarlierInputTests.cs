using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Input in the forms of other systems is accepted, and is never published early.</summary>
public sealed class EarlierInputTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestStory story = new(site);

    [Theory]
    [InlineData("url,target", "/a,/latest", "true")]
    [InlineData("path,redirect", "/b,/latest", "true")]
    [InlineData("target,source", "/latest,/c", "false")]
    public async Task Redirects_under_an_unknown_header_are_read_by_position(
        string header,
        string row,
        string isByPosition
    )
    {
        var report = await story.SendAsync("POST /api/site/redirects/csv", $"{header}\n{row}\n", type: "text/csv");

        Assert.Equal(("1", isByPosition), (report["added"], report["isReadByPosition"]));
        Assert.Equal(301, await GetStatusAsync(site, row.Replace("/latest", "").Trim(',')));
    }

    [Theory]
    [InlineData("/_account", "false", 301)]
    [InlineData("/_account/orders", "false", 301)]
    [InlineData("/_account/reports", "false", 301)]
    [InlineData("/_account/manage", "true", 410)]
    public async Task A_redirect_applies_wherever_Audience_has_no_page(string from, string isShadowed, int status)
    {
        var saved = await SendAsync(site, "POST /api/site/redirects", new { from, to = "/latest" });

        Assert.Equal((isShadowed, status), (saved["isShadowed"], await GetStatusAsync(site, from)));
        Assert.Equal(404, await GetStatusAsync(site, "/_account/other"));
    }

    [Theory, Trait("level", "quick")]
    [InlineData("""{"publishAt":"2099-01-01T09:00:00Z"}""", "embargoed")]
    [InlineData("""{"embargoUntil":"2099-01-01"}""", "embargoed")]
    [InlineData("""{"publishAt":"2020-01-01T00:00:00Z","embargo":"2099-01-01T00:00:00Z"}""", "embargoed")]
    [InlineData("""{"publishAt":"2020-01-01T09:00:00Z"}""", "published")]
    [InlineData("""{"publishAt":null}""", "published")]
    public async Task An_article_with_another_name_for_its_embargo_is_accepted_and_waits(string fields, string state)
    {
        Assert.Equal(202, (await story.PostAsync(JsonNode.Parse(fields))).Status);
        await site.SettleAsync();

        Assert.Equal(state, (await story.SendAsync("GET"))["state"]);
    }
}
