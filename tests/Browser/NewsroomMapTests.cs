using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The first page, the sidebar and the pages of Settings in a browser.</summary>
public sealed class NewsroomMapTests
{
    [Fact]
    public async Task An_administrators_whole_sidebar_fits_1280_by_720()
    {
        await using var browser = new BrowserFixture
        {
            Site = new() { Settings = { ["Site__Name"] = "Neue Oberhausener Allgemeine Zeitung" } },
        };
        await browser.InitializeAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/comment-settings");
        var page = tab.Page;
        await page.SetViewportSizeAsync(1280, 720);
        await page.Locator("[name=enabled]").CheckAsync();
        await page.Locator("[name=contact]").CheckAsync();
        await page.Locator("main .primary").ClickAndWaitAsync();
        await browser.Site.SettleAsync();

        await page.Locator(".settings-exit").ClickAndWaitAsync();

        await Expect(page.Locator(".menu-group a")).ToHaveTextAsync(["Comments", "Messages", "Newsletters", "Members"]);
        Assert.Equal(720, await page.Locator(".sidebar").EvaluateAsync<int>("sidebar => sidebar.scrollHeight"));
        await tab.CheckAsync("map");
        await page.SetViewportSizeAsync(390, 844);
        foreach (var path in new[] { "settings/all", "settings/two-step", "newsletters/options" })
        {
            await page.GotoAsync("/newsroom/" + path);
            await tab.CheckAsync("map-" + path.Replace('/', '-'));
        }
    }

    [Fact]
    public async Task The_first_page_proposes_the_browsers_language_and_zone_and_a_later_change_takes_drafts_along()
    {
        await using var browser = new BrowserFixture();
        await browser.InitializeAsync();
        await using var context = await browser.CreateContextAsync(
            new()
            {
                BaseURL = browser.Site.Address.ToString(),
                Locale = "de-DE",
                TimezoneId = "Europe/Berlin",
                ViewportSize = new() { Width = 390, Height = 844 },
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync((string)(await browser.Site.SendAsync(HttpMethod.Post, "/api/people/first-link"))["url"]!);
        await page.Locator("[name=name]").FillAsync("Jürgen Weiß");
        await page.Locator("[name=email]").FillAsync("weiss@example.org");
        await page.Locator("[name=password]").FillAsync(NewsroomClient.Password);
        await page.GetByLabel("Name der Publikation").FillAsync("Talbote");
        await page.AssertAccessibleAsync("newsroom-map-first");

        await page.Locator("[name=write]").ClickAndWaitAsync();

        await page.GotoAsync("/newsroom");
        await Expect(page.Locator(".site-name")).ToHaveTextAsync("Talbote");
        await page.GotoAsync("/newsroom/settings/languages");
        await Expect(page.Locator("[name=language] :checked")).ToHaveTextAsync("Deutsch");
        await Expect(page.Locator("[name=timeZone]")).ToHaveValueAsync("Europe/Berlin");
        await page.Locator("[name=language]").SelectOptionAsync(new SelectOptionValue { Label = "français" });
        await page.GetByText("Speichern und live stellen").ClickAndWaitAsync();
        await page.AssertAccessibleAsync("newsroom-map-language");
        await page.GetByText("Auf français umstellen").ClickAndWaitAsync();
        await Expect(page.GetByText("Geändert: 1")).ToBeVisibleAsync();
    }
}
