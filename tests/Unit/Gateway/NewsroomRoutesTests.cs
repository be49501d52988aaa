using System.Net;
using Broadsheet.Gateway;
using Broadsheet.Gateway.Limits;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

/// <summary>The gateway in front of Newsroom, and without one.</summary>
public sealed class NewsroomRoutesTests(NewsroomGatewayFixture edge, GatewayFixture withoutNewsroom)
    : IClassFixture<NewsroomGatewayFixture>,
        IClassFixture<GatewayFixture>
{
    private const string OldArticle = "/newsroom/awards/2026/05/03/a-prize-abcdefgh23456777";

    [Theory]
    [InlineData("/newsroom")]
    [InlineData("/NEWSROOM/sign-in")]
    [InlineData("/newsroom/preview/token")]
    [InlineData("/newsroom/assets/editor.js")]
    [InlineData("/api/drafts/1")]
    [InlineData("/api/people")]
    [InlineData("/api/audit")]
    public async Task The_newsroom_is_not_served_on_a_mirror(string path)
    {
        edge.EnableMirror();
        using var main = await GetAsync(path);
        Assert.Equal(HttpStatusCode.OK, main.StatusCode);
        foreach (var header in new[] { "Host", "X-Forwarded-Host" })
        {
            using var mirrored = await GetAsync(path, (header, "mirror.example"));
            await GatewayFixture.AssertProblemAsync(mirrored, 404);
        }
    }

    [Theory]
    [InlineData("/newsroom")]
    [InlineData("/newsroom/preview/token")]
    [InlineData("/newsroom/api/drafts/1")]
    public async Task Neither_the_gateway_nor_a_CDN_may_cache_a_response(string path)
    {
        using var first = await GetAsync(path);
        using var second = await GetAsync(path);
        Assert.NotEqual(await first.Content.ReadAsStringAsync(), await second.Content.ReadAsStringAsync());
        Assert.Equal("no-store, private", second.Headers.CacheControl?.ToString());
        Assert.All(["CDN-Cache-Control", "Surrogate-Control", "Cache-Tag", "Surrogate-Key", "X-Cache"], name =>
            Assert.False(second.Headers.Contains(name), name)
        );
    }

    [Fact]
    public async Task Assets_keep_their_lifetime()
    {
        using var asset = await GetAsync("/newsroom/assets/editor.js?v=1");
        Assert.Equal("public, max-age=600", asset.Headers.CacheControl?.ToString());
    }

    [Theory]
    [InlineData("/newsroom/preview/token", "'self'")]
    [InlineData("/newsroom/drafts/1/preview", "'self'")]
    [InlineData("/newsroom/drafts/1", "'none'")]
    [InlineData("/newsroom/drafts/preview", "'none'")]
    [InlineData("/newsroom/sign-in", "'none'")]
    public async Task Pages_may_show_frames_and_only_previews_may_be_framed(string path, string ancestors)
    {
        using var page = await GetAsync(path);
        var policy = ReadPolicy(page);
        Assert.Contains($"frame-ancestors {ancestors}", policy);
        Assert.Contains($"frame-src 'self' {NewsroomGatewayFixture.Frame}", policy);
        Assert.Contains($"style-src 'self' '{NewsroomGatewayFixture.Hash}'", policy);
        Assert.Contains($"script-src 'self' '{NewsroomGatewayFixture.Hash}'", policy);
        Assert.DoesNotContain(page.Headers, header => header.Key.StartsWith("Inline-", StringComparison.Ordinal));
        // Sends other sites the origin alone, and keeps Origin on the forms of this one.
        Assert.Equal(["strict-origin-when-cross-origin"], page.Headers.GetValues("Referrer-Policy"));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/ops")]
    [InlineData(OldArticle)]
    public async Task Other_pages_neither_frame_the_site_nor_may_be_framed(string path)
    {
        using var page = await GetAsync(path);
        Assert.Contains("frame-ancestors 'none'", ReadPolicy(page));
        Assert.DoesNotContain(ReadPolicy(page), rule => rule.StartsWith("frame-src 'self'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Newsroom_learns_host_scheme_and_client_also_behind_trusted_proxies()
    {
        using var direct = await GetAsync("/newsroom/direct");
        Assert.Equal(($"127.0.0.1:{edge.Port}", "http", "127.0.0.1"), ReadForwarded("/newsroom/direct"));
        using var proxied = await GetAsync(
            "/newsroom/proxied",
            ("X-Forwarded-Host", "news.example"),
            ("X-Forwarded-Proto", "https"),
            ("X-Forwarded-For", "198.51.100.1, 203.0.113.7, 10.0.0.5")
        );
        Assert.Equal(("news.example", "https", "203.0.113.7"), ReadForwarded("/newsroom/proxied"));
    }

    [Fact]
    public async Task While_Newsroom_is_down_a_person_gets_a_page_and_a_script_gets_problem_details()
    {
        using var page = await GetAsync("/newsroom/down", ("Accept", "text/html,*/*;q=0.8"));
        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, "text/html"),
            (page.StatusCode, page.Content.Headers.ContentType?.MediaType)
        );
        Assert.Contains("The newsroom is not responding", await page.Content.ReadAsStringAsync());
        using var problem = await GetAsync("/newsroom/down", ("Accept", "*/*"));
        await GatewayFixture.AssertProblemAsync(problem, 503);
    }

    [Fact]
    public void Twenty_open_editors_at_one_address_stay_below_the_rate_limit_and_a_flood_does_not()
    {
        const int PerSecond = 20 * 4;
        Assert.InRange(new GatewayOptions().NewsroomRequestsPerSecond, 2 * PerSecond, 1_000);
        var limits = edge.Services.GetRequiredService<ClientLimits>();
        var office = new DefaultHttpContext { Connection = { RemoteIpAddress = IPAddress.Parse("203.0.113.50") } };
        var allowed = Enumerable.Range(0, 100_000).TakeWhile(_ => limits.Allows(office, RateLimitKind.Newsroom));
        Assert.InRange(allowed.Count(), 10 * PerSecond, 99_999);
        Assert.True(limits.Allows(office, RateLimitKind.ColdPage));
    }

    [Theory]
    [InlineData(OldArticle)]
    [InlineData("/newsroom/2026/05/03/live-abcdefgh23456777/bcdefgh234567777")]
    public async Task An_article_of_a_former_section_is_cached_and_mirrored_like_any_other(string path)
    {
        edge.EnableMirror();
        foreach (var headers in new (string, string)[][] { [], [("Host", "mirror.example")] })
        {
            using var first = await GetAsync(path, headers);
            using var again = await GetAsync(path, headers);
            Assert.Equal(HttpStatusCode.OK, again.StatusCode);
            Assert.Equal(await first.Content.ReadAsStringAsync(), await again.Content.ReadAsStringAsync());
        }
    }

    [Theory]
    [InlineData("/newsroom/feed.xml", "/newsroom-section/feed.xml")]
    [InlineData("/newsroom/people/feed.json?page=2", "/newsroom-section/people/feed.json?page=2")]
    public async Task A_feed_of_a_former_section_redirects(string path, string target)
    {
        using var moved = await GetAsync(path);
        Assert.Equal(
            (HttpStatusCode.MovedPermanently, target),
            (moved.StatusCode, moved.Headers.Location?.OriginalString)
        );
    }

    [Fact]
    public async Task Without_a_newsroom_its_URLs_are_pages_and_unknown_endpoints_as_before()
    {
        using var page = await withoutNewsroom.Client.GetAsync("/newsroom/feed.xml");
        Assert.StartsWith("page /newsroom/feed.xml", await page.Content.ReadAsStringAsync());
        Assert.True(page.Headers.Contains("X-Cache"));
        using var api = await withoutNewsroom.Client.GetAsync("/api/drafts");
        await GatewayFixture.AssertProblemAsync(api, 404);
        Assert.Null(ClientLimits.GetLimitKind("/newsroom", hasNewsroom: false));
    }

    private static string[] ReadPolicy(HttpResponseMessage response) =>
        response.Headers.GetValues("Content-Security-Policy").Single().Split("; ");

    private (string?, string?, string?) ReadForwarded(string target)
    {
        var headers = edge.ServiceRequests.Single(request => request.Target == target).Headers;
        return (headers["X-Forwarded-Host"], headers["X-Forwarded-Proto"], headers["X-Forwarded-For"]);
    }

    private async Task<HttpResponseMessage> GetAsync(string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        foreach (var (name, value) in headers)
            request.Headers.Add(name, value);
        return await edge.Client.SendAsync(request);
    }
}
