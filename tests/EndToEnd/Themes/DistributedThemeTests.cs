using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

[Trait("level", "all")]
public sealed class DistributedThemeTests
{
    [Fact]
    public async Task A_Rendering_that_starts_while_Ingestion_is_down_has_the_theme()
    {
        await using var site = new SiteWithOwnServers();
        await site.InitializeAsync();
        var id = await TestTheme.ActivateAsync(site, "Themed");
        await site.ExpectTextAsync("/", "<footer>Themed");
        await site.ExpectTextAsync($"/assets/themes/{id}/theme.css", "--theme-rule");

        await site["ingestion"].KillAsync();
        await site["rendering"].KillAsync();
        await site.ResumeAsync("rendering");

        // The gateway has not cached this page.
        await site.ExpectTextAsync("/topics", "<footer>Themed");
    }
}
