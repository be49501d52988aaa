using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// A story of several sources is on the site once: the same item is one article, near copies are one story.
/// </summary>
public abstract class DuplicateArticleTests(TestSite site)
{
    private readonly string run = "r" + Guid.NewGuid().ToString("N")[..8];

    private string Text =>
        $"<p>The bridge over the {run} was closed on Tuesday after engineers found a crack in its northern pier, the city said. Traffic is led over the old ford until repairs are done. "
        + "The mayor spoke of the better part of a summer, and of a ferry for those who walk. Shops on both banks fear for their trade, and have asked the council for a word on rents before the month is out.</p>";

    [Fact, Trait("level", "quick")]
    public async Task The_same_item_from_two_feeds_is_one_page_with_two_sources()
    {
        Assert.SkipWhen(
            site.TestHostName is null,
            "BROADSHEET_TEST_HOST does not say how the site reaches this machine."
        );
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync(
                $"""
                <rss version="2.0"><channel><title>x</title><link>https://{run}.example/</link><description>x</description>
                <item><guid isPermaLink="false">{(context.Request.Path == "/all.xml" ? "17" : "politics-17")}</guid>
                <link>https://www.{run}.example/2026/bridge?id=17&amp;utm_source={context.Request.Path.Value!.Trim(
                    '/'
                )}</link>
                <title>{(
                    context.Request.Path == "/all.xml" ? $"Bridge of {run} closed" : $"City closes bridge {run}"
                )}</title>
                <description><![CDATA[{Text}]]></description><pubDate>Sun, 03 May 2026 10:00:00 GMT</pubDate></item></channel></rss>
                """
            )
        );
        foreach (var name in new[] { "all", "politics" })
        {
            using var added = await site.Operator.PostAsJsonAsync(
                "/api/sources",
                new
                {
                    policy = TestSite.AgencyPolicy,
                    name = $"{run} {name}",
                    address = $"http://{site.TestHostName}:{server.Port}/{name}.xml",
                    language = "en",
                }
            );
            var id = JsonNode.Parse(await added.Content.ReadAsStringAsync())!["id"]!.GetValue<string>();
            (await site.Operator.PostAsync($"/api/sources/{id}/poll", null)).Dispose();
        }
        var page = await site.ExpectValueAsync("a page with both sources", async () =>
            (await site.SearchAsync($"q={run}"))["hits"]!.AsArray() is [var only]
            && await site.GetTextAsync(only!["path"]!.GetValue<string>()) is var found
            && found.Contains($"{run} all")
            && found.Contains($"{run} politics")
                ? found
                : null
        );
        Assert.Single((await site.SearchAsync($"q={run}"))["hits"]!.AsArray());
        Assert.Contains("class=\"also\"", page);
    }

    [Fact]
    public async Task A_copy_keeps_the_article_published_after_the_first_source_withdraws_it()
    {
        var first = await site.PostArticleAsync(Article("Gazette", Text));
        var path = await site.WaitForPathAsync(first);
        var copy = await site.PostArticleAsync(Article("Courier", Text));
        Assert.NotEqual(first, copy);
        Assert.Equal(path, await site.WaitForPathAsync(copy));
        await site.ExpectAsync("receipts of the copy", async () =>
            await site.GetReceiptsAsync(copy) is var receipts
            && receipts["partOf"]?.GetValue<string>() == first
            && receipts["visible"] is not null
            && receipts["indexed"] is not null
        );
        await site.ExpectAsync("the other source on the page", async () =>
            await site.GetTextAsync(path) is var page
            && page.Contains($"Gazette {run}")
            && page.Contains($"Courier {run}")
        );

        await site.PostArticleAsync(Article("Gazette", Text, "withdrawn"));
        await site.ExpectAsync("the page without the first source", async () =>
            await site.GetArticlePageAsync(first) is { } page
            && !page.Contains($"Gazette {run}")
            && page.Contains($"Courier {run}")
        );
        await site.PostArticleAsync(Article("Courier", Text, "withdrawn"));
        await site.ExpectAsync("the page gone", async () =>
        {
            using var gone = await site.Reader.GetAsync(path);
            return gone.StatusCode == HttpStatusCode.Gone;
        });
    }

    [Fact]
    public async Task Near_copies_have_separate_pages_that_link_to_each_other()
    {
        var one = await site.PostArticleAsync(Article("Gazette", Text));
        await site.WaitForPathAsync(one);
        var two = await site.PostArticleAsync(
            Article("Herald", Text.Replace("on Tuesday", "on Tuesday morning", StringComparison.Ordinal))
        );
        Assert.NotEqual(await site.WaitForPathAsync(one), await site.WaitForPathAsync(two));
        await site.ExpectAsync("each on the other's page", async () =>
            await site.GetArticlePageAsync(one) is { } first
            && await site.GetArticlePageAsync(two) is { } second
            && first.Contains(await site.WaitForPathAsync(two))
            && second.Contains(await site.WaitForPathAsync(one))
            && first.Contains($"Herald {run}")
        );
    }

    private object Article(string source, string body, string status = "published") =>
        new
        {
            guid = $"{run}-{source}",
            headline = $"{source} on the bridge",
            section = "One story",
            language = "en",
            body,
            status,
            source = new { name = $"{source} {run}", address = $"https://{source}.example/{run}" },
        };
}
