using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>The site has a new address, and the last Rendering process with the former one is replaced.</summary>
[Trait("level", "all")]
public sealed class RollingMoveTests
{
    private const string Former = "http://former.localhost";

    [Fact]
    public async Task Pages_with_the_former_address_are_not_cached()
    {
        await using var site = new DistributedSite { HostedServices = ["ingestion", "storage", "search"] };
        await site.InitializeAsync();
        await ExpectHomeAsync(site, "hit", site.Address.Authority);

        await site["rendering"].StopAsync();
        await site.PostArticleAsync(new { headline = "Written meanwhile", body = "<p>Words.</p>" });
        // A process with the right address leaves its pages in the cache.
        Assert.Equal("hit", (await ReadHomeAsync(site)).Cache);

        var outdated = site.AddInstance("rendering", "Site__Address", Former);
        await outdated.StartAsync();
        await ExpectHomeAsync(site, "pass", Former, "Written meanwhile");

        await outdated.KillAsync();
        Assert.DoesNotContain(Former, (await ReadHomeAsync(site)).Html);
    }

    private static Task ExpectHomeAsync(TestSite site, string cache, params string[] texts) =>
        site.ExpectAsync($"a home page ({cache}) with {string.Join(" and ", texts)}", async () =>
        {
            var home = await ReadHomeAsync(site);
            return home.Cache == cache && texts.All(home.Html.Contains);
        });

    private static async Task<(string? Cache, string Html)> ReadHomeAsync(TestSite site)
    {
        using var response = await site.Reader.GetAsync("/");
        response.Headers.TryGetValues("X-Cache", out var cache);
        return (cache?.Single(), await response.Content.ReadAsStringAsync());
    }
}
