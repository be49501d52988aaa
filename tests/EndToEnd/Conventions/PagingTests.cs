using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Conventions;

/// <summary>
/// Lists that change while a client reads them. The generated clients page through every list at rest.
/// </summary>
public sealed partial class PagingTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    [Fact]
    public async Task A_client_that_deletes_each_page_gets_every_entry_once()
    {
        var created = new List<string>();
        for (var number = 0; number < 7; number++)
            created.Add((await SendAsync(site, "POST /api/site/sponsors", CreateSponsor(number)))["sponsor.id"]!);

        var seen = new List<string>();
        for (string? url = "/api/site/sponsors?limit=2"; url is not null; )
        {
            var page = await SendAsync(site, "GET " + url);
            foreach (var entry in JsonNode.Parse(page.Text)!.AsArray())
            {
                seen.Add((string)entry!["sponsor"]!["id"]!);
                Assert.Equal(204, (await SendAsync(site, "DELETE /api/site/sponsors/" + seen[^1])).Status);
            }
            url = FindNext(page);
        }

        Assert.Equal(created.Order(), seen.Order());
    }

    [Fact]
    public async Task A_client_that_deletes_each_page_of_topics_gets_every_topic_once()
    {
        var created = Enumerable.Range(0, 6).Select(number => $"zq{number}").ToList();
        foreach (var name in created)
            await SendAsync(site, "POST /api/site/topics", new { name });

        var seen = new List<string>();
        for (string? url = "/api/site/topics?text=zq&limit=2"; url is not null; )
        {
            var page = await SendAsync(site, "GET " + url);
            foreach (var entry in JsonNode.Parse(page.Text)!["items"]!.AsArray())
            {
                seen.Add((string)entry!["id"]!);
                Assert.Equal(204, (await SendAsync(site, "DELETE /api/site/topics/" + seen[^1])).Status);
            }
            url = FindNext(page);
        }

        Assert.Equal(created, seen.Order());
    }

    [Fact]
    public async Task A_page_goes_on_after_its_next_entry_was_deleted_and_says_so_if_both_neighbours_were()
    {
        for (var number = 0; number < 4; number++)
            await SendAsync(site, "POST /api/site/pages", new { title = $"Page {number}", body = "<p>Text</p>" });
        var whole = await SendAsync(site, "GET /api/site/pages");
        var first = await SendAsync(site, "GET /api/site/pages?limit=1");
        Assert.EndsWith("after=" + first["next"], FindNext(first));

        await SendAsync(site, "DELETE /api/site/pages/" + whole["pages.1.id"]);
        Assert.Equal(whole["pages.2.id"], (await SendAsync(site, "GET " + FindNext(first)))["pages.0.id"]);

        await SendAsync(site, "DELETE /api/site/pages/" + whole["pages.0.id"]);
        Assert.Equal("badCursor", (await SendAsync(site, "GET " + FindNext(first)))["code"]);
    }

    [Fact]
    public async Task The_link_keeps_the_filters_and_replaces_an_earlier_way_to_name_the_page()
    {
        for (var number = 0; number < 4; number++)
            await SendAsync(site, "PATCH /api/site/settings", new { description = $"Version {number}" });

        var page = await SendAsync(site, "GET /api/site/settings/versions?before=4&limit=1&note=%D8%A2+%3E");

        Assert.Equal("3", page["0.version"]);
        Assert.Equal("/api/site/settings/versions?limit=1&note=%D8%A2%20%3E&after=3", FindNext(page));
        Assert.Equal("2", (await SendAsync(site, "GET " + FindNext(page)))["0.version"]);
    }

    private static object CreateSponsor(int number) =>
        new
        {
            name = $"Bakery {number}",
            text = "Fresh bread",
            url = "https://bakery.example/",
        };

    private static string? FindNext(TestStory.Reply page) =>
        NextLink().Match(page.Headers) is { Success: true } link ? link.Groups[1].Value : null;

    [GeneratedRegex("Link: <([^>]+)>; rel=\"next\"")]
    private static partial Regex NextLink();
}
