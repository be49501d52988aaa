using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Addresses;

/// <summary>A site moves twice, and a crawler looks for its former domains.</summary>
public sealed class DomainMoveTests
{
    private const string First = "http://first.localhost";
    private const string Third = "http://third.localhost";
    private const string Ids =
        """(?:<guid[^>]*>|<id>|(?:"id":|"uri":|guid=|residref=) ?")http://[^/]+/(?!media)[^"<]+""";

    private static readonly string[] Feeds =
    [
        "/feed.xml",
        "/feed.atom",
        "/feed.json",
        "/feed.ninjs.json",
        "/feed.newsml.xml",
    ];

    [Fact]
    public Task Former_domains_remain_only_in_ids() => MoveTwiceAsync(new OneProcessSite(), "sqlite");

    [Fact, Trait("level", "all")]
    public Task Former_domains_remain_only_in_ids_on_MongoDB() => MoveTwiceAsync(new OneProcessSite(), "mongodb");

    [Fact, Trait("duration", "long")]
    public Task Former_domains_remain_only_in_ids_of_a_site_that_the_last_release_has_filled()
    {
        var release = Environment.GetEnvironmentVariable("BROADSHEET_TEST_RELEASE");
        Assert.SkipWhen(string.IsNullOrEmpty(release), "No BROADSHEET_TEST_RELEASE: see tests/release/setup --help.");
        return MoveTwiceAsync(new UpgradedSite(release), "sqlite");
    }

    private static async Task MoveTwiceAsync(OneProcessSite site, string store)
    {
        site.UseDomain("first");
        await using var started = await StoreSite.StartAsync(site, store);
        var story = new TestStory(site);
        var fields = await FillAsync(started, story);
        var ids = await ReadIdsAsync(site);
        var version = (await story.ReadAsync())["article.version"];

        await site.RestartAsync();
        await site.RestartAtAsync("second");
        await new TestStory(site).PostAsync(new { body = "<p>Read <a href='/about'>about us</a>.</p>" });
        await site.RestartAtAsync("third");

        await CrawlAsync(site);
        Assert.Subset(await ReadIdsAsync(site), ids);
        Assert.Matches("(?s)<picture.*<audio.*news.m3u8", await site.GetArticlePageAsync(story.Id));
        foreach (var host in (string[])["first.localhost", "second.localhost"])
        {
            var reply = await SendAsync(site, "GET /%D9%BE%D9%84?page=2", null, "Host: " + host);
            Assert.Equal(301, reply.Status);
            Assert.Contains(Third + "/%D9%BE%D9%84?page=2", reply.Headers);
        }

        await story.PostAsync(fields);
        Assert.Equal(version, (await story.ReadAsync())["article.version"]);
        var edited = (await story.ReadAsync())["article.body"]!.Replace(Third, First) + "<p>Added</p>";
        await story.SendAsync("PATCH", new { body = edited });
        await site.SettleAsync();
        Assert.Matches("(?s)<picture.*<audio.*news.m3u8.*Added", await site.GetArticlePageAsync(story.Id));
    }

    private static async Task<object> FillAsync(StoreSite started, TestStory story)
    {
        var site = started.Site;
        var picture = (await SendAsync(site, "POST /api/media", SamplePictures.Jpeg()))["id"];
        var document = (await SendAsync(site, "POST /api/media/documents?name=agenda.txt", "Tides"u8.ToArray()))["url"];
        var recording = (await UploadRecordingAsync(site))["url"];
        var body = $"""
            {story.Body}
            <p><a href="/about">Us</a>, <a href="{document}">agenda</a></p>
            <img src="/media/{picture}" alt="A quay"><audio src="{recording}"></audio>
            <p><a href="/_live/news">▶ News</a></p>
            """;
        var channel = new
        {
            id = "news",
            name = "News",
            streams = (string[])["https://tv.example/news.m3u8"],
        };
        await started.SendAsync(
            "PATCH",
            "/api/site/settings",
            new { channels = new[] { channel }, css = $"h1 {{ background: url({First}/media/{picture}/320.jpg) }}" }
        );
        await started.SendAsync(
            "POST",
            "/api/site/pages",
            new
            {
                path = "about",
                title = "About",
                body,
            }
        );
        await started.SendAsync("POST", "/api/site/redirects", new { from = "/us", to = First + "/about" });
        var fields = new
        {
            body,
            kind = "Live",
            canonicalUrl = First + "/about",
        };
        await story.PostAsync(fields);
        await story.ReadAsync();
        await started.SendAsync(
            "POST",
            $"/api/articles/{story.Id}/posts",
            new { body = $"Sailed: <a href='/news'>{First}/news</a>" }
        );
        await story.WaitForPageAsync("Sailed");
        return fields;
    }

    private static async Task<HashSet<string>> ReadIdsAsync(TestSite site)
    {
        var text = string.Concat(await Task.WhenAll(Feeds.Select(site.Reader.GetStringAsync)));
        var ids = Regex.Matches(text, Ids).Select(id => Regex.Replace(id.Value, " isPermaLink=[^>]+", "")).ToHashSet();
        Assert.True(ids.Count >= Feeds.Length);
        return ids;
    }

    private static async Task CrawlAsync(TestSite site)
    {
        List<string> paths = ["/", "/us", "/robots.txt", "/sitemap.xml", "/podcast.xml", "/search?q=agenda", .. Feeds];
        for (var next = 0; next < paths.Count; next++)
        {
            using var response = await site.Reader.GetAsync(paths[next]);
            var text = $"{response.Headers} {Regex.Replace(await response.Content.ReadAsStringAsync(), Ids, "")}";
            var former = Regex.Match(text, @"(?:first|second)\.localhost.{0,80}");
            Assert.False(former.Success, $"{paths[next]} has {former}");
            var links = Regex.Matches(WebUtility.HtmlDecode(text), $"""(?<=href="|src="|{Third})/[^"<#\s\\]*""");
            paths =
            [
                .. paths.Union(
                    links.Select(link => link.Value).Where(path => !path.StartsWith("/api", StringComparison.Ordinal))
                ),
            ];
        }
        Assert.Contains(paths, path => path.EndsWith("agenda.txt", StringComparison.Ordinal));
    }

    // Its first start is that of the release.
    private sealed class UpgradedSite(string release) : OneProcessSite
    {
        private int starts;

        protected override Hosted.SiteActivity? Activity => starts > 1 ? base.Activity : null;

        protected override TestServer CreateServer(Dictionary<string, string> settings, string[] arguments)
        {
            starts++;
            if (starts > 1)
                return base.CreateServer(settings, arguments);
            var program = Path.GetFullPath(Path.Combine(release, "Broadsheet.AllInOne.dll"));
            return ServerProcess.CreateProgram(program, Address.Port, Folder, settings, arguments);
        }
    }
}
