using System.IO.Compression;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Polls a local feed: unchanged feeds are answered with 304, an edited item becomes one new version, and bad feeds are
/// reported with a reason.
/// </summary>
public abstract class FeedPollingTests(TestSite site) : WebServerTestBase(site.TestHostName)
{
    private readonly string run = Guid.NewGuid().ToString("N")[..8];
    private readonly List<int> statuses = [];
    private string feed = "";

    [Fact, Trait("level", "quick")]
    public async Task An_edited_feed_item_creates_exactly_one_new_version()
    {
        feed = CreateFeed(("one", "First headline", "First text."), ("two", "Second headline", "Second text."));
        var source = await AddSourceAsync("/feed.xml");
        await PollAsync(source);
        var section = $"/feeds-{run}";
        await site.ExpectAsync("both items", async () =>
            await site.GetTextAsync(section) is var page
            && page.Contains("First headline")
            && page.Contains("Second headline")
        );

        var unchanged = await PollAsync(source);
        Assert.Equal(304, statuses[^1]);
        var first = await WaitForIdAsync("First headline");
        var second = await WaitForIdAsync("Second headline");
        var oldPath = await site.WaitForPathAsync(first);

        feed = CreateFeed(
            ("one", "First headline, moved", "First text, corrected."),
            ("two", "Second headline", "Second text.")
        );
        await PollAsync(source);
        Assert.Equal(200, statuses[^1]);
        await site.ExpectAsync("the edited item", async () =>
            (await site.GetArticlePageAsync(first))?.Contains("First text, corrected.") == true
        );

        await site.ExpectAsync("the receipt of the edited item", async () =>
            (await site.GetReceiptsAsync(first))["version"]!.GetValue<int>() == 2
        );
        Assert.Equal(1, (await site.GetReceiptsAsync(second))["version"]!.GetValue<int>());
        using var old = await site.Reader.GetAsync(oldPath);
        Assert.Equal(301, (int)old.StatusCode);
        Assert.Equal(await site.WaitForPathAsync(first), old.Headers.Location!.OriginalString);

        // The same items in another order under a new ETag: nothing is new.
        feed = CreateFeed(
            ("two", "Second headline", "Second text."),
            ("one", "First headline, moved", "First text, corrected.")
        );
        await PollAsync(source);
        await site.WaitForPathAsync(
            await site.PostArticleAsync(
                new
                {
                    guid = run + "after",
                    headline = "After",
                    section = "News",
                    language = "en",
                    body = "<p>x</p>",
                }
            )
        );
        Assert.Equal(2, (await site.GetReceiptsAsync(first))["version"]!.GetValue<int>());
        Assert.Equal(1, (await site.GetReceiptsAsync(second))["version"]!.GetValue<int>());
    }

    [Fact]
    public async Task A_feeds_edit_does_not_bring_back_an_article_that_an_operator_deleted()
    {
        feed = CreateFeed(("killed", "Taken down", "First text."));
        var source = await AddSourceAsync("/feed.xml");
        await PollAsync(source);
        var id = await WaitForIdAsync("Taken down");
        var path = await site.WaitForPathAsync(id);
        using (var answer = await site.Operator.DeleteAsync($"/api/articles/{id}"))
            Assert.Equal(202, (int)answer.StatusCode);
        await site.ExpectAsync("410", async () => (int)(await site.Reader.GetAsync(path)).StatusCode == 410);

        feed = CreateFeed(("killed", "Taken down", "Second text."), ("next", "The next item", "Its text."));
        await PollAsync(source);
        await WaitForIdAsync("The next item");
        Assert.Equal(410, (int)(await site.Reader.GetAsync(path)).StatusCode);

        using (var answer = await site.Operator.PostAsync($"/api/articles/{id}/revive", null))
            Assert.Equal(202, (int)answer.StatusCode);
        await site.ExpectAsync("it back", async () =>
            (await site.GetArticlePageAsync(id))?.Contains("First text.") == true
        );
    }

    [Theory]
    [InlineData("/page.html", "web page")]
    [InlineData("/endless", "")]
    [InlineData("/slow", "")]
    [InlineData("/to-private", "private")]
    [InlineData("/bomb.xml", "")]
    [InlineData("/gzip-bomb", "")]
    [InlineData("/loop", "")]
    [InlineData("/missing", "404")]
    public async Task A_failed_poll_reports_its_reason(string path, string reason)
    {
        var source = await AddSourceAsync(path);
        var result = await PollAsync(source);
        var state = JsonNode.Parse(await site.Operator.GetStringAsync($"/api/sources/{source}"))!;
        var error = state["lastError"]?.GetValue<string>() ?? state["state"]?["lastError"]?.GetValue<string>() ?? "";
        Assert.True(error.Length > 15, $"no reason in {state}; the poll said {result}");
        Assert.Contains(reason, error, StringComparison.OrdinalIgnoreCase);
    }

    private async Task<string> AddSourceAsync(string path)
    {
        using var answer = await site.Operator.PostAsJsonAsync(
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = $"Source {run} {path}",
                address = GetAddress(path),
                section = $"Feeds {run}",
                language = "en",
            }
        );
        var body = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, body);
        return JsonNode.Parse(body)!["id"]!.GetValue<string>();
    }

    private async Task<string> PollAsync(string source)
    {
        // The first poll of a new source starts by itself.
        await site.ExpectAsync("the first poll", async () =>
            (await site.Operator.GetStringAsync($"/api/sources/{source}")).Contains("\"lastPoll")
        );
        using var answer = await site.Operator.PostAsync($"/api/sources/{source}/poll", null);
        return await answer.Content.ReadAsStringAsync();
    }

    private async Task<string> WaitForIdAsync(string headline) =>
        await site.ExpectValueAsync($"{headline} in search", async () =>
            (await site.SearchAsync($"q=%22{Uri.EscapeDataString(headline)}%22&section=feeds-{run}"))["hits"]!
                .AsArray()
                .FirstOrDefault()
                ?["id"]?.GetValue<string>()
        );

    private string CreateFeed(params (string Guid, string Headline, string Text)[] items) =>
        $"""
            <?xml version="1.0" encoding="utf-8"?>
            <rss version="2.0"><channel><title>Feed {run}</title><link>https://feed.example/</link><description>x</description>
            {string.Concat(
                items.Select(item =>
                    $"<item><guid isPermaLink=\"false\">{run}-{item.Guid}</guid><title>{item.Headline}</title><description>{item.Text}</description><pubDate>Sun, 03 May 2026 10:00:00 GMT</pubDate></item>"
                )
            )}
            </channel></rss>
            """;

    protected override async Task RespondAsync(HttpContext context)
    {
        var response = context.Response;
        switch (context.Request.Path.Value)
        {
            case "/feed.xml":
                var tag = $"\"{Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(feed)))[..16]}\"";
                response.Headers.ETag = tag;
                response.ContentType = "application/rss+xml";
                response.StatusCode = context.Request.Headers.IfNoneMatch == tag ? 304 : 200;
                statuses.Add(response.StatusCode);
                if (response.StatusCode == 200)
                    await response.WriteAsync(feed);
                break;
            case "/page.html":
                response.ContentType = "text/html";
                await response.WriteAsync(
                    "<!doctype html><html><head><title>A page</title></head><body><p>Not a feed</p></body></html>"
                );
                break;
            case "/endless":
                response.ContentType = "application/rss+xml";
                await response.WriteAsync("<rss version='2.0'><channel>");
                var item = Encoding.UTF8.GetBytes(
                    string.Concat(Enumerable.Repeat("<item><title>again</title></item>", 1000))
                );
                while (!context.RequestAborted.IsCancellationRequested)
                    await response.Body.WriteAsync(item, context.RequestAborted);
                break;
            case "/slow":
                site.ExpireFetches();
                await Task.Delay(Timeout.Infinite, context.RequestAborted);
                break;
            case "/to-private":
                // Test sites allow IPv4 loopback only. This URL is forbidden, yet stays on this machine if the guard
                // fails.
                response.Redirect($"http://[::1]:{Port}/feed.xml");
                break;
            case "/loop":
                response.Redirect("/loop");
                break;
            case "/bomb.xml":
                response.ContentType = "application/xml";
                await response.WriteAsync(
                    "<?xml version='1.0'?><!DOCTYPE lolz [<!ENTITY a 'aaaaaaaaaa'><!ENTITY b '&a;&a;&a;&a;&a;&a;&a;&a;&a;&a;'><!ENTITY c '&b;&b;&b;&b;&b;&b;&b;&b;&b;&b;'><!ENTITY d '&c;&c;&c;&c;&c;&c;&c;&c;&c;&c;'><!ENTITY e '&d;&d;&d;&d;&d;&d;&d;&d;&d;&d;'>]><rss version='2.0'><channel><item><title>&e;&e;&e;</title></item></channel></rss>"
                );
                break;
            case "/gzip-bomb":
                response.Headers.ContentEncoding = "gzip";
                await using (var gzip = new GZipStream(response.Body, CompressionLevel.Fastest))
                    for (var block = 0; block < 400; block++)
                        await gzip.WriteAsync(new byte[1 << 20], context.RequestAborted);
                break;
            default:
                response.StatusCode = 404;
                break;
        }
    }
}
