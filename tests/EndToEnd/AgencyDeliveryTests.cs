using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Deliveries of an agency: several articles at once, a correction, a kill, an embargo; pushed or polled.
/// </summary>
public abstract class AgencyDeliveryTests(TestSite site)
{
    private string run = "w" + Guid.NewGuid().ToString("N")[..8];

    [Fact, Trait("level", "quick")]
    public async Task Agency_articles_corrections_and_kills_reach_the_site()
    {
        using var answer = await site.PostAsAgencyAsync(
            Xml(
                $"<newsMessage><itemSet>{CreateItem(1, 1, "Ferry runs agian")}{CreateItem(2, 1, "Ferry fares")}<planningItem guid=\"p\"/></itemSet></newsMessage>"
            )
        );
        var accepted = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
        var ids = accepted["articles"]!.AsArray().Select(article => article!["id"]!.GetValue<string>()).ToList();
        Assert.Equal(2, ids.Count);
        Assert.Equal(ids[0], accepted["id"]!.GetValue<string>());
        Assert.Contains("planningItem", Assert.Single(accepted["dropped"]!.AsArray())!.GetValue<string>());
        await site.WaitForPathAsync(ids[1]);

        var old = await site.WaitForPathAsync(ids[0]);
        Assert.Equal(ids[0], await site.PostDocumentAsync(CreateItem(1, 2, "Ferry runs again"), "application/xml"));
        await site.ExpectAsync("the correction", async () =>
            (await site.GetArticlePageAsync(ids[0]))?.Contains("Ferry runs again") == true
        );
        Assert.Equal(ids[0], await site.PostDocumentAsync(CreateItem(1, 1, "Ferry runs agian"), "application/xml"));
        Assert.Equal(ids[0], await site.PostDocumentAsync(CreateItem(1, 3, "Kill", "canceled"), "application/xml"));
        await site.ExpectAsync("the kill", async () =>
        {
            using var gone = await site.Reader.GetAsync(old);
            return gone.StatusCode == HttpStatusCode.Gone;
        });
        await site.ExpectAsync("search to have heard of it", async () =>
            (await site.SearchAsync($"q=again+{run}"))["hits"]!
                .AsArray()
                .All(hit => hit!["id"]!.GetValue<string>() != ids[0])
        );
    }

    [Fact]
    public async Task An_agency_address_is_polled_like_a_feed()
    {
        Assert.SkipWhen(
            site.TestHostName is null,
            "BROADSHEET_TEST_HOST does not say how the site reaches this machine."
        );
        await using var server = await LocalWebServer.StartAsync(context =>
        {
            context.Response.ContentType = "application/json";
            return context.Response.WriteAsync(
                $$"""{"uri":"urn:{{run}}:n","type":"text","versionCreated":"2026-05-03T10:00:00Z","headlines":[{"value":"Polled {{run}}"}],"bodies":[{"contentType":"text/plain","value":"It is here."}]}"""
            );
        });
        using var added = await site.Operator.PostAsJsonAsync(
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = run,
                address = $"http://{site.TestHostName}:{server.Port}/item.json",
                language = "en",
            }
        );
        var id = JsonNode.Parse(await added.Content.ReadAsStringAsync())!["id"]!.GetValue<string>();
        using var polled = await site.Operator.PostAsync($"/api/sources/{id}/poll", null);
        await site.ExpectAsync("the polled item", async () =>
            (await site.SearchAsync($"q={run}"))["hits"]!.AsArray().Count == 1
        );
    }

    [Fact, Trait("level", "quick"), Trait("guards", "embargo")]
    public async Task An_embargoed_article_appears_nowhere_before_its_release_time()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/live?topics=home");
        request.Headers.Accept.ParseAdd("text/event-stream");
        using var live = await site.Reader.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(HttpStatusCode.OK, live.StatusCode);
        using var news = new StreamReader(await live.Content.ReadAsStreamAsync());
        var (id, until) = ("", DateTimeOffset.MinValue);
        // A site in other processes has real time pass. If the check came too late there, a later embargo follows.
        for (var seconds = site.IsHosted ? 180 : 3; site.Now >= until; seconds *= 3)
        {
            run = "w" + Guid.NewGuid().ToString("N")[..8];
            until = site.Now.AddSeconds(seconds);
            id = await site.PostArticleAsync(
                new
                {
                    guid = run,
                    headline = $"Figures of {run}",
                    section = $"Held {run}",
                    language = "en",
                    body = "<p>They are up.</p>",
                    topics = new[] { "held " + run },
                    embargo = until.ToString("O", CultureInfo.InvariantCulture),
                }
            );
            await site.ExpectAsync("it stored", async () => (await site.GetReceiptsAsync(id))["stored"] is not null);
            var places = await FindPlacesAsync(id);
            if (site.Now < until)
                Assert.Equal("", places);
        }

        site.SkipTime(until - site.Now + TimeSpan.FromMilliseconds(5));
        await site.ExpectAsync("it on its page, the home page, its section, the feed and in search", async () =>
            await FindPlacesAsync(id) == "page home section feed search"
        );
        Assert.True(site.Now >= until, "it was there before its moment");
        while (await news.ReadLineAsync(TestContext.Current.CancellationToken) is { } line)
            if (line.Contains(run, StringComparison.Ordinal))
                return;
        Assert.Fail("open pages were not told");
    }

    // Compares the texts on the pages, because search may be behind.
    private async Task<string> FindPlacesAsync(string id)
    {
        var places = new List<string>();
        if (await site.GetArticlePageAsync(id) is not null)
            places.Add("page");
        foreach (var (name, address) in new[] { ("home", "/"), ("section", $"/held-{run}"), ("feed", "/feed.xml") })
            if ((await site.GetTextAsync(address)).Contains($"Figures of {run}", StringComparison.Ordinal))
                places.Add(name);
        if ((await site.SearchAsync($"q={run}"))["total"]!.GetValue<int>() > 0)
            places.Add("search");
        return string.Join(' ', places);
    }

    private static StringContent Xml(string text) => new(text, Encoding.UTF8, "application/xml");

    private string CreateItem(int number, int version, string headline, string status = "usable") =>
        $"""
            <newsItem xmlns="http://iptc.org/std/nar/2006-10-01/" guid="urn:{run}:{number}" version="{version}" standard="NewsML-G2" standardversion="2.34" xml:lang="en">
            <itemMeta><itemClass qcode="ninat:text"/><provider literal="Agency"/><versionCreated>2026-05-03T{10
                + version}:00:00Z</versionCreated><pubStatus qcode="stat:{status}"/></itemMeta>
            <contentMeta><headline>{headline}</headline></contentMeta>
            <contentSet><inlineXML contenttype="application/xhtml+xml"><html xmlns="http://www.w3.org/1999/xhtml"><body><p>Words of {run}.</p></body></html></inlineXML></contentSet></newsItem>
            """;
}
