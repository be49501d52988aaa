using Broadsheet.Gateway.Cache;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Cache;

/// <summary>A page that Rendering has made without one of its parts.</summary>
public sealed class IncompletePageTests : PageCacheTestBase
{
    public IncompletePageTests() =>
        Rendering.Respond = _ =>
        {
            var page = FakeRendering.CreatePage("part", tags: "article:a");
            page.Headers.Add("Page-Incomplete", "true");
            return page;
        };

    [Fact]
    public async Task It_is_cached_for_seconds()
    {
        await ReadPageAsync("/a");
        SetRenderedPage("whole", "article:a");

        Time.Advance(TimeSpan.FromSeconds(4));
        Assert.Equal(("part", CacheState.Hit), await ReadPageAsync("/a"));
        Time.Advance(TimeSpan.FromSeconds(6));
        Assert.Equal(("whole", CacheState.Miss), await ReadPageAsync("/a"));
        Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(("whole", CacheState.Hit), await ReadPageAsync("/a"));
    }

    [Fact]
    public async Task It_is_still_served_while_Rendering_is_down()
    {
        await ReadPageAsync("/a");
        Rendering.IsDown = true;

        Time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(("part", CacheState.Stale), await ReadPageAsync("/a"));
    }
}
