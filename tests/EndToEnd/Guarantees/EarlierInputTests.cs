using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Input that release 0.3 accepted stays accepted, and is never published early.</summary>
public sealed class EarlierInputTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestStory story = new(site);

    [Theory]
    [InlineData("active")]
    [InlineData("live")]
    public async Task A_status_that_hides_nothing_is_ignored_and_named(string status)
    {
        await using var server = await LocalWebServer.StartAsync(_ => Task.CompletedTask);
        var address = $"http://127.0.0.1:{server.Port}/{status}";
        await story.PostAsync(new { kind = "Live" });
        await story.ReadAsync();

        Assert.Equal(
            "status",
            (await story.SendAsync("POST /posts", new { body = "<p>Now.</p>", status }))["ignored.0"]
        );
        Assert.Equal(400, (await story.SendAsync("POST /posts", new { body = "<p>No.</p>", status = "draft" })).Status);
        foreach (var path in new[] { "/api/sources", "/api/webhooks" })
        {
            var reply = await story.SendAsync(
                "POST " + path,
                new
                {
                    status,
                    address,
                    name = status,
                }
            );
            Assert.Equal((201, "status"), (reply.Status, reply["ignored.0"]));
            await story.SendAsync($"DELETE {path}/{reply["id"]}");
        }
    }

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
    [InlineData("""{"embargo_until":"2099-01-01"}""", "embargoed")]
    [InlineData("""{"embargoUntil":4070941200}""", "embargoed")]
    [InlineData("""{"publishAt":4070941200000,"embargo":"2020-01-01T00:00:00Z"}""", "embargoed")]
    [InlineData("""{"publishAt":"2020-01-01T00:00:00Z","embargo":"2099-01-01T00:00:00Z"}""", "embargoed")]
    [InlineData("""{"publishAt":"after the vote"}""", "review")]
    [InlineData("""{"publishAt":"2020-01-01T09:00:00Z"}""", "published")]
    [InlineData("""{"publishAt":"04/05/2020 10:00"}""", "published")]
    [InlineData("""{"publishAt":"04/05/2099 10:00"}""", "review")]
    [InlineData("""{"publishAt":1577869200000}""", "published")]
    [InlineData("""{"publishAt":null,"embargoUntil":""}""", "published")]
    [InlineData("""{"publishedAt":"whenever"}""", "published")]
    public async Task An_article_with_another_name_for_its_embargo_is_accepted_and_waits(string fields, string state)
    {
        Assert.Equal(202, (await story.PostAsync(JsonNode.Parse(fields))).Status);
        await site.SettleAsync();

        Assert.Equal(state, (await story.SendAsync("GET"))["state"]);
    }
}
