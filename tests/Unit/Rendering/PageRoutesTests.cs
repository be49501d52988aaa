using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Answers to each address: pages, redirects, errors, and their cache headers.</summary>
public sealed class PageRoutesTests : RenderingServiceTestBase
{
    [Theory]
    [InlineData("/", 200, null)]
    [InlineData("/news", 200, null)]
    [InlineData("/news?page=1", 404, null)]
    [InlineData("/authors/mara-velde", 200, null)]
    [InlineData("/authors/Mara-Velde", 301, "/authors/mara-velde")]
    [InlineData("/authors/nobody", 404, null)]
    [InlineData("/topics/bridges", 200, null)]
    [InlineData("/topics", 200, null)]
    [InlineData("/authors", 200, null)]
    [InlineData("/news/politics", 200, null)]
    [InlineData("/%D8%A7%DB%8C%D8%B1%D8%A7%D9%86", 200, null)]
    [InlineData("/search", 200, null)]
    [InlineData("/about", 200, null)]
    [InlineData("/%C3%A1bout", 301, "/about")]
    [InlineData("/ads.txt", 200, null)]
    [InlineData("/app-ads.txt", 404, null)]
    [InlineData("/most-read", 404, null)]
    [InlineData("/feed.xml", 200, null)]
    [InlineData("/news/politics/feed.xml", 200, null)]
    [InlineData("/feed.atom", 200, null)]
    [InlineData("/news/feed.json?page=1", 200, null)]
    [InlineData("/feed.xml?page=2", 404, null)]
    [InlineData("/feed.xml?page=x", 400, null)]
    [InlineData("/robots.txt", 200, null)]
    [InlineData("/manifest.webmanifest", 200, null)]
    [InlineData("/opensearch.xml", 200, null)]
    [InlineData("/.well-known/security.txt", 404, null)]
    [InlineData("/sitemap.xml", 200, null)]
    [InlineData("/sitemap-lists.xml", 200, null)]
    [InlineData("/sitemap-2026-05.xml", 200, null)]
    [InlineData("/sitemap-news-2.xml", 404, null)]
    [InlineData("/sitemap-archive.xml", 200, null)]
    [InlineData("/sitemaps/lists.xml", 200, null)]
    [InlineData("/sitemaps/news.xml", 200, null)]
    [InlineData("/sitemaps/news-1.xml", 200, null)]
    [InlineData("/sitemaps/news-2.xml", 404, null)]
    [InlineData("/sitemaps/2026-05.xml", 200, null)]
    [InlineData("/sitemaps/2026-05-2.xml", 404, null)]
    [InlineData("/sitemaps/2026-13.xml", 404, null)]
    [InlineData("/sitemaps/0000-01.xml", 404, null)]
    [InlineData("/sitemaps/9999-12.xml", 404, null)]
    [InlineData("/tv/roku.json", 200, null)]
    [InlineData("/tv/roku-Search.json", 200, null)]
    [InlineData("/tv/roku-Search.json?page=2", 404, null)]
    [InlineData("/tv/mrss.xml", 200, null)]
    [InlineData("/news/politics/2026/05/03/headline-0000000000000001", 200, null)]
    [InlineData("/%d8%a7%db%8c%d8%b1%d8%a7%d9%86/2026/05/03/%d9%be%d9%84-0000000000000002", 200, null)]
    [InlineData("/news/feed.ninjs.json", 200, null)]
    [InlineData("/feed.newsml.xml", 200, null)]
    [InlineData("/news/politics/2026/05/03/headline-0000000000000001.ninjs.json", 200, null)]
    [InlineData("/news/politics/2026/05/03/headline-0000000000000001.newsml.xml", 200, null)]
    [InlineData(
        "/old/address-0000000000000001.ninjs.json",
        301,
        "/news/politics/2026/05/03/headline-0000000000000001.ninjs.json"
    )]
    [InlineData("/anything-0000000000000003.ninjs.json", 410, null)]
    [InlineData("/anything-0000000000000009.ninjs.json", 404, null)]
    [InlineData("/news.ninjs.json", 404, null)]
    [InlineData("/articles/0000000000000001", 302, "/news/politics/2026/05/03/headline-0000000000000001")]
    [InlineData("/old/address-0000000000000001", 301, "/news/politics/2026/05/03/headline-0000000000000001")]
    [InlineData("/-0000000000000002", 301, "/%D8%A7%DB%8C%D8%B1%D8%A7%D9%86/2026/05/03/%D9%BE%D9%84-0000000000000002")]
    [InlineData("/news/", 301, "/news")]
    [InlineData("//news//", 301, "/news")]
    [InlineData("/favicon.ico", 200, null)]
    [InlineData("/old/address-0000000000000001)", 301, "/news/politics/2026/05/03/headline-0000000000000001")]
    [InlineData("/old/address-0000000000000001%E2%80%9D.", 301, "/news/politics/2026/05/03/headline-0000000000000001")]
    [InlineData(
        "/old/address-0000000000000001&utm_source=mail",
        301,
        "/news/politics/2026/05/03/headline-0000000000000001"
    )]
    [InlineData("/old/address-0000000000000001/amp", 301, "/news/politics/2026/05/03/headline-0000000000000001")]
    [InlineData("/old/address-0000000000000001x", 404, null)]
    [InlineData("/anything-0000000000000003.", 410, null)]
    [InlineData("/News", 301, "/news")]
    [InlineData("/news/politics).", 301, "/news/politics")]
    [InlineData("/About", 301, "/about")]
    [InlineData("/Nothing", 404, null)]
    [InlineData("/en", 301, "/")]
    [InlineData("/feed", 301, "/feed.xml")]
    [InlineData("/rss/", 301, "/feed.xml")]
    [InlineData("/atom.xml", 301, "/feed.atom")]
    [InlineData("/news/politics/feed", 301, "/news/politics/feed.xml")]
    [InlineData("/nothing/feed", 404, null)]
    [InlineData("/apple-touch-icon.png", 200, null)]
    [InlineData("/articles/0000000000000003", 410, null)]
    [InlineData("/anything-0000000000000003", 410, null)]
    [InlineData("/articles/0000000000000009", 404, null)]
    [InlineData("/articles/short", 404, null)]
    [InlineData("/anything-0000000000000009", 404, null)]
    [InlineData("/nothing/here", 404, null)]
    [InlineData("/nothing/feed.xml", 404, null)]
    [InlineData("//feed.xml", 404, null)]
    [InlineData("/news?page=2", 404, null)]
    [InlineData("/news?page=0", 400, null)]
    [InlineData("/news?page=-1", 400, null)]
    [InlineData("/news?page=99999999999999999999", 400, null)]
    [InlineData("/news?page=1&page=2", 400, null)]
    [InlineData("/search?q=%ff&page=9999999999", 400, null)]
    public async Task Every_address_has_the_expected_status_and_redirect(string address, int status, string? location)
    {
        using var answer = await Reader.GetAsync(new Uri("https://site.example" + address));
        Assert.Equal(status, (int)answer.StatusCode);
        Assert.Equal(location is not null, answer.Headers.Location is not null);
        Assert.StartsWith(location ?? "", answer.Headers.Location?.OriginalString ?? "");
        if (status >= 400)
        {
            Assert.Equal("text/html", answer.Content.Headers.ContentType!.MediaType);
            Assert.Contains("<h1>", await answer.Content.ReadAsStringAsync());
        }
        if (status != 200)
            Assert.True(answer.Headers.CacheControl!.NoStore);
        using var head = await Reader.SendAsync(
            new HttpRequestMessage(HttpMethod.Head, "https://site.example" + address)
        );
        Assert.Equal(status, (int)head.StatusCode);
        Assert.Empty(await head.Content.ReadAsByteArrayAsync());
    }

    [Fact]
    public async Task Pages_are_tagged_with_every_article_they_show()
    {
        Assert.Equal(
            "home,front:home,article:0000000000000001,article:0000000000000002,navigation",
            await TagsAsync("/")
        );
        Assert.Equal("section:news,front:section.news,article:0000000000000001,navigation", await TagsAsync("/news"));
        Assert.Equal("topic:bridges,article:0000000000000001,navigation", await TagsAsync("/topics/bridges"));
        Assert.Equal(
            "author:mara-velde,article:0000000000000001,article:0000000000000002,navigation",
            await TagsAsync("/authors/mara-velde")
        );
        Assert.Equal(
            "section:%D8%A7%DB%8C%D8%B1%D8%A7%D9%86,front:section.%D8%A7%DB%8C%D8%B1%D8%A7%D9%86,"
                + "article:0000000000000002,navigation",
            await TagsAsync("/%D8%A7%DB%8C%D8%B1%D8%A7%D9%86")
        );
        Assert.Equal("article:0000000000000001,mirrors,navigation", await TagsAsync(First.Path!));
        Assert.Equal("feed,article:0000000000000001,article:0000000000000002", await TagsAsync("/feed.xml"));
        Assert.Equal("section:news,article:0000000000000001", await TagsAsync("/news/feed.xml"));

        async Task<string> TagsAsync(string address)
        {
            using var answer = await Reader.GetAsync(address);
            Assert.Equal(
                "public, max-age=0, must-revalidate",
                Assert
                    .Single(answer.Headers.GetValues("Cache-Control"))
                    .Replace("must-revalidate, max-age=0", "max-age=0, must-revalidate")
            );
            var tags = Assert.Single(answer.Headers.GetValues("Cache-Tag"));
            Assert.EndsWith(",settings", tags);
            return tags[..^",settings".Length];
        }
    }

    [Theory]
    [InlineData("/news/politics/2026/05/03/headline-0000000000000001", "article:0000000000000001=1")]
    [InlineData("/articles/0000000000000001", "article:0000000000000001=1")]
    [InlineData("/old/address-0000000000000001", "article:0000000000000001=1")]
    [InlineData("/articles/0000000000000003", "article:0000000000000003=2")]
    [InlineData("/anything-0000000000000003", "article:0000000000000003=2")]
    [InlineData("/", null)]
    [InlineData("/anything-0000000000000009", null)]
    public async Task A_response_about_one_article_states_its_version(string address, string? version)
    {
        using var answer = await Reader.GetAsync(address);
        Assert.Equal(
            version,
            answer.Headers.TryGetValues("Article-Version", out var values) ? Assert.Single(values) : null
        );
    }

    [Fact]
    public async Task An_unchanged_page_is_not_sent_again()
    {
        using var page = await Reader.GetAsync("/news");
        using var request = new HttpRequestMessage(HttpMethod.Get, "/news");
        request.Headers.IfNoneMatch.Add(new EntityTagHeaderValue(page.Headers.ETag!.Tag, isWeak: true));
        using var unchanged = await Reader.SendAsync(request);
        Assert.Equal(HttpStatusCode.NotModified, unchanged.StatusCode);
        Assert.Empty(await unchanged.Content.ReadAsByteArrayAsync());
        Assert.Equal(page.Headers.ETag, unchanged.Headers.ETag);

        await Model.StoreAsync([ArticleSamples.Published(First with { Version = 2, Headline = "Another" })], default);
        using var again = new HttpRequestMessage(HttpMethod.Get, "/news");
        again.Headers.IfNoneMatch.Add(page.Headers.ETag);
        using var changed = await Reader.SendAsync(again);
        Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
    }

    [Fact]
    public async Task Assets_are_immutable_and_named_by_their_content()
    {
        foreach (var asset in EmbeddedAssets.All.Concat(IconSet.Default.All))
        {
            using var answer = await Reader.GetAsync(asset.Path);
            Assert.True(answer.Headers.CacheControl!.MaxAge > TimeSpan.FromDays(300));
            Assert.Contains("immutable", answer.Headers.CacheControl.ToString());
        }
    }

    [Fact]
    public async Task An_asset_with_the_hash_of_another_release_is_served_but_not_stored()
    {
        using var script = await Reader.GetAsync("/assets/site.0123456789ab.js");
        Assert.Equal(HttpStatusCode.OK, script.StatusCode);
        Assert.True(script.Headers.CacheControl!.NoStore);
        Assert.Equal(PageScript.Script.Content, await script.Content.ReadAsByteArrayAsync());
        using var other = await Reader.GetAsync("/assets/else.0123456789ab.js");
        Assert.Equal(HttpStatusCode.NotFound, other.StatusCode);
    }

    [Fact]
    public async Task Unknown_API_addresses_return_problem_details()
    {
        using var answer = await Reader.GetAsync("/api/nothing");
        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        Assert.Equal("application/problem+json", answer.Content.Headers.ContentType!.MediaType);
        Assert.NotNull(JsonNode.Parse(await answer.Content.ReadAsStringAsync())!["detail"]);
    }

    [Fact]
    public async Task Lists_and_unknown_pages_are_unavailable_while_the_read_model_is_rebuilt()
    {
        Updater.IsComplete = false;
        foreach (
            var address in new[]
            {
                "/",
                "/news",
                "/nothing",
                "/articles/0000000000000009",
                "/feed.xml",
                "/news/feed.xml",
                "/sitemap.xml",
                "/sitemaps/news.xml",
                "/tv/mrss.xml",
            }
        )
        {
            using var answer = await Reader.GetAsync(address);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
            Assert.NotNull(answer.Headers.RetryAfter);
        }
        using var page = await Reader.GetAsync(First.Path);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
    }

    [Fact]
    public async Task A_store_failure_shows_an_error_page()
    {
        ((IDisposable)StoredModel).Dispose();
        Directory.Delete(Folder, recursive: true);
        using var answer = await Reader.GetAsync("/");
        Assert.Equal(HttpStatusCode.InternalServerError, answer.StatusCode);
        Assert.Contains("Something went wrong on our side", await answer.Content.ReadAsStringAsync());
        Directory.CreateDirectory(Folder);
    }
}
