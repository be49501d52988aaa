using System.Text.RegularExpressions;
using Broadsheet.Site.Urls;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Paywalls;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Scripts of other sites may read the feeds and the JSON that needs no key, and nothing else.</summary>
public sealed class CrossOriginTests(MemberSite site) : MemberTestBase(site)
{
    private const string AllowOrigin = "Access-Control-Allow-Origin";

    private static readonly string[] Broadcasts =
    [
        BroadcastPaths.Podcast,
        BroadcastPaths.Roku,
        BroadcastPaths.RokuSearch,
        BroadcastPaths.Mrss,
    ];

    [Fact]
    public async Task Of_all_endpoints_only_feeds_search_and_the_description_of_the_API_are_open()
    {
        var patterns = ((HostedProgram)Site.Server)
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Select(endpoint => "/" + endpoint.RoutePattern.RawText!.Trim('/'))
            .Distinct()
            .ToList();
        var open = new List<string>();

        foreach (var path in patterns.Select(pattern => Fill(pattern, "1")).Distinct())
            if (await IsOpenAsync(HttpMethod.Head, path))
                open.Add(path);
        // An id that looks like a feed's name opens no endpoint of another service than Rendering.
        foreach (var path in patterns.Where(IsPrivate).Select(pattern => Fill(pattern, "feed.json")))
            if (await IsOpenAsync(HttpMethod.Head, path) || await IsOpenAsync(HttpMethod.Options, path))
                open.Add(path);

        Assert.True(patterns.Count > 200);
        string[] api = ["/api/openapi.json", "/api/search", "/api/search/1", "/api/search/related/1"];
        Assert.Equal(Broadcasts.Concat(Broadcasts.Select(path => "/1" + path)).Concat(api).Order(), open.Order());

        static bool IsPrivate(string pattern) =>
            pattern.Split('/') is [_, "api" or "newsroom" or "_account" or "ops", not ("search" or "openapi.json"), ..];
    }

    [Fact]
    public async Task Every_format_is_open_on_each_host_and_is_the_same_for_a_member()
    {
        var paid = await PaidStory.PublishAsync(Site);
        using var member = await TestMember.CreateAsync(Site, Site.Relay, MemberSite.Tier);
        string[] paths =
        [
            .. from suffix in "xml atom json ninjs.json newsml.xml".Split() select "/feed." + suffix,
            "/topics/council/feed.xml?utm_source=widget",
            paid.Path + ".ninjs.json",
            paid.Path + ".newsml.xml",
            .. Broadcasts,
        ];

        foreach (var path in paths)
        {
            using var own = await member.Browser.Http.GetAsync(path);
            Assert.Equal(await Site.Reader.GetStringAsync(path), await own.Content.ReadAsStringAsync());
            Assert.Equal(["*"], own.Headers.GetValues(AllowOrigin));
            Assert.True(await IsOpenAsync(HttpMethod.Get, path), path);
            Assert.True(await IsOpenAsync(HttpMethod.Get, new Uri(Site.Mirror, path).AbsoluteUri), path);
        }
        using var page = await member.Browser.Http.GetAsync(paid.Path);
        Assert.Contains(paid.Word, await page.Content.ReadAsStringAsync());
        Assert.False(page.Headers.Contains(AllowOrigin));
        // Members get other captions than the public.
        Assert.False(await IsOpenAsync(HttpMethod.Get, paid.Path + ".0-0.vtt"));
    }

    [Theory]
    [InlineData("/nowhere/feed.json", 404, true)]
    [InlineData("/api/search?q=a&page=x", 400, true)]
    [InlineData("/api/search?q=%FF", 400, true)]
    [InlineData("/feed/", 301, true)]
    [InlineData("/nowhere", 404, false)]
    [InlineData("/search?q=/feed.json", 200, false)]
    [InlineData("/api/searches", 404, false)]
    public async Task Errors_and_redirects_are_open_like_their_URL(string path, int status, bool isOpen)
    {
        await Site.SettleAsync();

        using var response = await Site.Reader.GetAsync(path);

        Assert.Equal((status, isOpen), ((int)response.StatusCode, response.Headers.Contains(AllowOrigin)));
    }

    [Fact, Trait("level", "quick")]
    public async Task A_script_can_ask_whether_a_feed_has_changed()
    {
        await Site.SettleAsync();
        using var feed = await Site.Reader.GetAsync("/feed.json");
        Assert.Contains("ETag", feed.Headers.GetValues("Access-Control-Expose-Headers").Single());

        using var preflight = await SendAsync(HttpMethod.Options, "/feed.json");
        using var request = new HttpRequestMessage(HttpMethod.Get, "/feed.json");
        request.Headers.IfNoneMatch.Add(feed.Headers.ETag!);
        using var unchanged = await Site.Reader.SendAsync(request);

        Assert.Equal((204, 304), ((int)preflight.StatusCode, (int)unchanged.StatusCode));
        Assert.Contains("If-None-Match", preflight.Headers.GetValues("Access-Control-Allow-Headers").Single());
        Assert.False(preflight.Headers.Contains("Access-Control-Allow-Credentials"));
        Assert.All([preflight, unchanged], response => Assert.Equal(["*"], response.Headers.GetValues(AllowOrigin)));
    }

    private static string Fill(string pattern, string value) => Regex.Replace(pattern, @"\{[^/]*\}", value);

    private async Task<bool> IsOpenAsync(HttpMethod method, string url)
    {
        using var response = await SendAsync(method, url);
        return response.Headers.Contains(AllowOrigin);
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string url)
    {
        using var request = new HttpRequestMessage(method, url) { Headers = { { "Origin", "https://other.example" } } };
        if (method == HttpMethod.Options)
            request.Headers.Add("Access-Control-Request-Method", "GET");
        return await Site.Reader.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
    }
}
