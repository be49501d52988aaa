using Broadsheet.Contracts;
using Broadsheet.Gateway;
using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Cdn;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Cache;

/// <summary>Rendering of changed pages in advance, and the headers for a CDN.</summary>
public sealed class PageWarmingAndPurgeTests : PageCacheTestBase
{
    private static readonly PagesChanged ArticlePublication = new()
    {
        Tags = ["home", "feed", "article:abcdefgh23456777", "section:news", "section:news/politics", "topic:x"],
        ChangedAt = DateTimeOffset.UnixEpoch,
        Changes =
        [
            new PageChange
            {
                ArticleId = "abcdefgh23456777",
                Version = 1,
                Kind = PageChangeKind.New,
                Headline = "x",
                Language = "en",
                Path = "/news/x-abcdefgh23456777",
            },
        ],
    };

    [Fact]
    public void A_change_warms_the_article_the_home_page_and_its_sections()
    {
        Assert.Equal(
            ["/news/x-abcdefgh23456777", "/", "/news", "/news/politics"],
            WarmPages.SelectTargets(ArticlePublication)
        );
        Assert.Equal(
            ["/", "/news", "/news/politics"],
            WarmPages.SelectTargets(
                ArticlePublication with
                {
                    Changes = [ArticlePublication.Changes[0] with { Kind = PageChangeKind.Withdrawn }],
                }
            )
        );
        Assert.Empty(WarmPages.SelectTargets(ArticlePublication with { Changes = [] }));
        // After many changes at once, only the lists are rendered in advance.
        Assert.Equal(
            ["/", "/news", "/news/politics"],
            WarmPages.SelectTargets(
                ArticlePublication with
                {
                    Changes = [.. Enumerable.Repeat(ArticlePublication.Changes[0], 11)],
                }
            )
        );
    }

    [Fact]
    public async Task Changed_pages_are_rendered_before_a_reader_requests_them()
    {
        SetRenderedPage("one", "home");
        using var warm = new WarmPages(Cache, Time);
        await warm.StartAsync(CancellationToken.None);
        Cache.Evict(ArticlePublication.Tags, []);
        warm.QueueChanged(ArticlePublication);
        warm.QueueChanged(ArticlePublication);
        await TestWait.UntilAsync(() => Cache.Count >= 4);
        await warm.StopAsync(CancellationToken.None);
        var asked = Rendering.Requests.Count;
        foreach (var target in WarmPages.SelectTargets(ArticlePublication))
            Assert.Equal(CacheState.Hit, (await ReadPageAsync(target)).State);
        Assert.Equal(asked, Rendering.Requests.Count);
        // Pages that are still queued are not queued again by a second event.
        Assert.InRange(asked, 4, 8);
    }

    [Theory]
    [InlineData(nameof(ContentCoding.Gzip))]
    [InlineData(nameof(ContentCoding.Brotli))]
    public async Task A_popular_page_gets_maximum_compression(string read)
    {
        var random = new Random(1);
        SetRenderedPage(
            string.Concat(Enumerable.Range(0, 4_000).Select(_ => $"word{random.Next(1_000)} ")),
            "home",
            etag: "v1"
        );
        using var warm = new WarmPages(Cache, Time);
        await warm.StartAsync(CancellationToken.None);
        var first = Length(await GetPageAsync("/"));
        for (var time = 0; time < 4; time++)
            await ReadPageAsync("/");
        await TestWait.UntilAsync(async () =>
        {
            // In small steps: the wait may begin a moment later, and the page must not expire meanwhile.
            Time.Advance(TimeSpan.FromMilliseconds(50));
            return Length(await GetPageAsync("/")) < first;
        });
        await warm.StopAsync(CancellationToken.None);

        int Length(CacheResult served)
        {
            var coding = Enum.Parse<ContentCoding>(read);
            return served.Page!.GetBody(ref coding).Length;
        }
    }

    [Fact]
    public async Task CDN_caching_and_tag_headers_are_sent_only_if_configured()
    {
        SetRenderedPage("one", "home,article:a");
        var page = (await GetPageAsync("/")).Page!;
        var set = new PageHeaders(
            Options.Create(new GatewayOptions { ShowTags = true }),
            Options.Create(new CdnOptions { Life = TimeSpan.FromMinutes(1) })
        )
            .CreateHeaders(page, CacheState.Hit, ContentCoding.Identity)
            .ToDictionary(header => header.Key, header => header.Value.ToString());
        Assert.Equal(
            "public, max-age=0, s-maxage=60, stale-while-revalidate=30, stale-if-error=604800",
            set["Cache-Control"]
        );
        Assert.Equal(("home,article:a,site", "home article:a site"), (set["Cache-Tag"], set["Surrogate-Key"]));
        var not = new PageHeaders(Options.Create(new GatewayOptions()), Options.Create(new CdnOptions()))
            .CreateHeaders(page, CacheState.Hit, ContentCoding.Identity)
            .ToDictionary(header => header.Key, header => header.Value.ToString());
        Assert.DoesNotContain("s-maxage", not["Cache-Control"]);
        Assert.False(not.ContainsKey("Cache-Tag") || not.ContainsKey("Surrogate-Key"));
    }

    [Theory]
    [InlineData("00:01:00", null, true)]
    [InlineData("00:02:00", null, false)]
    [InlineData("1.00:00:00", "https://cdn.example/purge", true)]
    [InlineData("00:00:00", "cdn.example", false)]
    public void A_long_CDN_lifetime_requires_a_purge_address(string life, string? address, bool isValid) =>
        Assert.Equal(
            isValid,
            !new CdnOptions { Life = TimeSpan.Parse(life, null), PurgeAddress = address }
                .Validate(new(new object()))
                .Any()
        );
}
