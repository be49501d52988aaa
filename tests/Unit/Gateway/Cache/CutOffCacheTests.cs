using Broadsheet.Gateway;
using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Cdn;
using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Cache;

/// <summary>Limits of stale pages, which may show a killed article.</summary>
public sealed class CutOffCacheTests : PageCacheTestBase
{
    [Fact]
    public async Task A_gateway_without_broker_and_Rendering_stops_serving_stale_pages_for_good()
    {
        SetRenderedPage("one");
        await ReadPageAsync("/");
        Rendering.IsDown = true;
        Time.Advance(TimeSpan.FromDays(1));
        Cache.OnBusLost();
        Time.Advance(CutOffTimer.Limit);
        Assert.Equal(("one", CacheState.Stale), await ReadPageAsync("/"));
        Time.Advance(TimeSpan.FromSeconds(1));
        Assert.Null((await GetPageAsync("/")).Page);
        Cache.OnBusRestored();
        Assert.Null((await GetPageAsync("/")).Page);
    }

    [Fact]
    public async Task A_CDN_gets_a_lifetime_for_a_fresh_page_and_none_for_a_stale_one()
    {
        SetRenderedPage("one");
        var page = (await GetPageAsync("/")).Page!;
        var headers = new PageHeaders(
            Options.Create(new GatewayOptions()),
            Options.Create(new CdnOptions { Life = TimeSpan.FromMinutes(1) })
        );
        var fresh = headers.CreateHeaders(page, CacheState.Hit, null).ToDictionary();
        Assert.Equal("max-age=60, stale-while-revalidate=30, stale-if-error=604800", fresh["CDN-Cache-Control"]);
        Assert.Equal(fresh["CDN-Cache-Control"], fresh["Surrogate-Control"]);
        Assert.DoesNotContain("age=60", string.Concat(headers.CreateHeaders(page, CacheState.Stale, null)));
    }
}
