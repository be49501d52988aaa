using System.Net;
using Broadsheet.Gateway;
using Broadsheet.Gateway.Cache;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Cache;

public sealed class StylesheetCacheTests : PageCacheTestBase
{
    private const string Url = "/assets/site-0000.0123456789ab.css";

    public StylesheetCacheTests() => Rendering.Respond = path => path == Url ? CreateStylesheet() : CreatePage();

    [Fact]
    public async Task A_stale_page_has_its_stylesheet_although_no_reader_had_asked_for_it()
    {
        await ReadPageAsync("/");
        await TestWait.UntilAsync(() => Task.FromResult(Cache.Count == 2));
        Rendering.IsDown = true;
        Time.Advance(TimeSpan.FromDays(40));
        Assert.Equal(("p{}", CacheState.Stale), await ReadPageAsync(Url));
    }

    [Fact]
    public async Task Links_that_a_proxy_has_joined_name_each_stylesheet()
    {
        const string ThemeUrl = "/assets/themes/journal.0123/theme.css";
        var page = FakeRendering.CreatePage("page", tags: "home");
        page.Headers.Add("Link", $"<{Url}>; rel=preload; as=style, <{ThemeUrl}>; rel=preload; as=style");
        Rendering.Respond = path => path == "/" ? page : CreateStylesheet();
        await ReadPageAsync("/");
        await TestWait.UntilAsync(() => Task.FromResult(Cache.Count == 3));
        Assert.Equal(["/", Url, ThemeUrl], Rendering.Requests.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Pages_do_not_push_their_stylesheet_out_of_a_full_cache()
    {
        var cache = CreateCache(new GatewayOptions { CacheMegabytes = 1 });
        cache.OnBusRestored();
        await cache.GetPageAsync(Url, default);
        for (var number = 0; number < 2_000; number++)
            await cache.GetPageAsync($"/page-{number}", default);
        Assert.InRange(cache.Count, 2, 1_000);
        Assert.Single(Rendering.Requests, Url);
    }

    [Theory]
    [InlineData(HttpStatusCode.NotFound)]
    [InlineData(HttpStatusCode.OK)]
    public async Task Another_releases_answer_does_not_replace_the_stylesheet(HttpStatusCode status)
    {
        await ReadPageAsync(Url);
        SetRenderedPage("other", tags: "", status: status, cacheControl: "no-store");
        Time.Advance(TimeSpan.FromDays(1));
        Assert.Equal("p{}", (await ReadPageAsync(Url)).Text);
    }

    [Fact]
    public async Task The_stylesheet_of_a_deleted_theme_goes()
    {
        Rendering.Respond = _ => CreateStylesheet("theme:old");
        await ReadPageAsync(Url);
        SetRenderedPage("gone", tags: "", status: HttpStatusCode.NotFound, cacheControl: "no-store");
        Cache.Evict(["theme:old"], []);
        Assert.Equal("gone", (await ReadPageAsync(Url)).Text);
    }

    private static HttpResponseMessage CreatePage()
    {
        var page = FakeRendering.CreatePage("page", tags: "home");
        page.Headers.Add("Link", $"<{Url}>; rel=preload; as=style");
        return page;
    }

    private static HttpResponseMessage CreateStylesheet(string tags = "")
    {
        var sheet = FakeRendering.CreatePage("p{}", tags: tags, cacheControl: "public, max-age=31536000, immutable");
        sheet.Content.Headers.ContentType = new("text/css");
        return sheet;
    }
}
