using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A new article is in all feeds and sitemaps, and in none after it is withdrawn.</summary>
public abstract class SyndicationTests(TestSite site)
{
    // Addresses with a new article that has a video. It is dated today, because Google's sitemap excludes older ones.
    private string[] Files =>
        [
            "/feed.xml",
            "/feed.atom",
            "/feed.json",
            "/machines/feed.xml",
            "/machines/owls/feed.atom",
            "/machines/owls/feed.json",
            $"/sitemap-{site.Now.UtcDateTime:yyyy-MM}.xml",
            "/sitemap-news.xml",
            "/tv/roku.json",
            "/tv/roku-search.json",
            "/tv/mrss.xml",
        ];

    private static object Article(string guid, string status = "published") =>
        new
        {
            guid,
            status,
            headline = "Owls & mice sign a truce",
            section = "Machines / Owls",
            language = "en",
            standfirst = "They met at dusk.",
            body = "<p>Both sides <b>signed</b>.</p>",
            bylines = new[] { "Mara Velde" },
            topics = new[] { "owls" },
            videos = new[]
            {
                new
                {
                    address = "https://video.example/owls.mp4",
                    type = "video/mp4",
                    title = "The truce",
                    duration = 92,
                    width = 1920,
                    height = 1080,
                },
            },
            source = new { name = "The End-to-End Gazette" },
        };

    [Fact, Trait("level", "quick")]
    public async Task An_article_is_in_every_feed_and_sitemap_until_it_is_withdrawn()
    {
        var guid = "machines-" + Guid.NewGuid();
        var id = await site.PostArticleAsync(Article(guid));
        var path = await site.WaitForPathAsync(id);
        foreach (var file in Files)
            await site.ExpectAsync(file, async () => await ContainsArticleAsync(file, id));
        var month = $"/sitemap-{site.Now.UtcDateTime:yyyy-MM}";
        await site.ExpectAsync("the month in /sitemap.xml", async () =>
            (await site.GetTextAsync("/sitemap.xml")).Contains(month, StringComparison.Ordinal)
        );

        // Nothing changed in between, so nothing is sent again.
        foreach (var file in Files)
            await site.ExpectAsync("304 for " + file, async () =>
            {
                using var first = await site.Reader.GetAsync(file);
                Assert.NotNull(first.Headers.ETag);
                using var again = new HttpRequestMessage(HttpMethod.Get, file);
                again.Headers.IfNoneMatch.Add(first.Headers.ETag);
                using var second = await site.Reader.SendAsync(again);
                return second.StatusCode == HttpStatusCode.NotModified;
            });

        await site.PostArticleAsync(Article(guid, "withdrawn"));
        foreach (var file in Files)
            await site.ExpectAsync("gone from " + file, async () => !await ContainsArticleAsync(file, id));
        using var gone = await site.Reader.GetAsync(path);
        Assert.Equal(HttpStatusCode.Gone, gone.StatusCode);
    }

    [Fact]
    public async Task Feeds_sitemaps_and_metadata_use_the_main_address()
    {
        var id = await site.PostArticleAsync(Article("machines-" + Guid.NewGuid()));
        var path = await site.WaitForPathAsync(id);
        foreach (var file in Files)
            await site.ExpectAsync(file, async () => await ContainsArticleAsync(file, id));
        var main = Regex.Match(await site.GetTextAsync("/robots.txt"), "Sitemap: (.*)/sitemap\\.xml").Groups[1].Value;
        Assert.StartsWith("http", main);
        foreach (var file in Files)
            Assert.Contains(main, await site.GetTextAsync(file));
        var page = await site.GetTextAsync(path);
        Assert.Contains($"<link rel=\"canonical\" href=\"{main}{path}\">", page);
        var news = Regex
            .Matches(page, "<script type=\"application/ld\\+json\">(.*?)</script>")
            .Select(match => JsonNode.Parse(match.Groups[1].Value)!)
            .Single(data => (string?)data["@type"] == "NewsArticle");
        Assert.Equal(main + path, (string?)news["mainEntityOfPage"]!["@id"]);
        Assert.Equal("Owls & mice sign a truce", (string?)news["headline"]);
        Assert.Equal(main + "/articles/" + id, (string?)news["@id"]);
    }

    [Theory]
    [InlineData("/feed.xml", "application/rss+xml")]
    [InlineData("/feed.atom", "application/atom+xml")]
    [InlineData("/feed.json", "application/feed+json")]
    [InlineData("/sitemap.xml", "application/xml")]
    [InlineData("/sitemaps/lists.xml", "application/xml")]
    [InlineData("/sitemap-news.xml", "application/xml")]
    [InlineData("/tv/roku.json", "application/json")]
    [InlineData("/tv/roku-search.json", "application/json")]
    [InlineData("/tv/mrss.xml", "application/rss+xml")]
    [InlineData("/robots.txt", "text/plain")]
    [InlineData("/manifest.webmanifest", "application/manifest+json")]
    [InlineData("/opensearch.xml", "application/opensearchdescription+xml")]
    [InlineData("/favicon.ico", "image/x-icon")]
    public async Task Machine_readable_files_have_the_correct_media_type(string file, string mediaType)
    {
        using var answer = await site.Reader.GetAsync(file);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal(mediaType, answer.Content.Headers.ContentType!.MediaType);
        var text = await answer.Content.ReadAsStringAsync();
        if (mediaType.EndsWith("json", StringComparison.Ordinal))
            Assert.NotNull(JsonNode.Parse(text));
        else if (mediaType.EndsWith("xml", StringComparison.Ordinal))
            Assert.NotNull(XDocument.Parse(text).Root);
    }

    private async Task<bool> ContainsArticleAsync(string file, string id)
    {
        using var answer = await site.Reader.GetAsync(file);
        var text = await answer.Content.ReadAsStringAsync();
        text = Regex.Replace(text, "<at:deleted-entry [^>]*>", "");
        // With the articles of other tests there may be several files. The newest articles are in the first one.
        return answer.StatusCode == HttpStatusCode.OK && text.Contains("/sitemap-news-1.xml", StringComparison.Ordinal)
            ? await ContainsArticleAsync("/sitemap-news-1.xml", id)
            : answer.StatusCode == HttpStatusCode.OK && text.Contains(id, StringComparison.Ordinal);
    }
}
