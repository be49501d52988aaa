using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Themes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

public sealed class ThemeFormTests
{
    [Fact]
    public async Task The_forms_for_a_themes_settings_templates_and_terms_are_accessible()
    {
        await using var browser = new BrowserFixture { Site = new() };
        await browser.InitializeAsync();
        var site = browser.Site;
        await ThemeChoiceTests.ActivateAsync(site, "Dark");
        await ApiCall.SendAsync(site, "POST /api/site/sections", new { name = "Coast" });
        await ApiCall.SendAsync(site, "POST /api/site/authors", new { name = "Mara" });
        await ApiCall.SendAsync(site, "PUT /api/site/sections/coast/photo", TestPicture.CreateFile("Quay"));
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/settings/design");
        var page = tab.Page;

        await page.GetByLabel("Town").SelectOptionAsync("coast");
        await page.GetByRole(AriaRole.Button, new() { Name = "Save and publish" }).ClickAndWaitAsync();
        await Assertions.Expect(page.GetByLabel("Town")).ToHaveValueAsync("coast");
        await CheckAsync("theme-settings");
        await page.GotoAsync("/newsroom/sections/coast");
        await CheckAsync("section-picture");
        await page.GotoAsync("/newsroom/authors/mara");
        await CheckAsync("author-links");

        using var desk = await NewsroomClient.CreateAsync(site, "editor");
        var draft = await desk.PostJsonAsync(
            "/newsroom/api/drafts",
            new { article = new { headline = "Quay", template = "wide" } }
        );
        await page.GotoAsync($"/newsroom/drafts/{draft["id"]}");
        await Assertions.Expect(page.Locator("[name=template] option:checked")).ToHaveTextAsync("Wide");
        await tab.CheckAsync("article-template");

        async Task CheckAsync(string name)
        {
            foreach (var width in new[] { 390, 1280 })
            {
                await page.SetViewportSizeAsync(width, 900);
                await tab.CheckAsync(name);
            }
        }
    }
}
