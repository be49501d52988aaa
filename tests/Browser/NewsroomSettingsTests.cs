using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The page of the site's settings, with its preview and history.</summary>
public sealed class NewsroomSettingsTests
{
    private static readonly FilePayload Logo = new()
    {
        Name = "logo.svg",
        MimeType = "image/svg+xml",
        Buffer =
            """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 90 30">
            <path d="M0 30 30 0l15 15L60 0l30 30z" fill="#38a"/></svg>
            """u8.ToArray(),
    };

    [Fact]
    public async Task A_change_is_previewed_while_the_first_preview_is_still_arriving()
    {
        await using var browser = new BrowserFixture();
        await browser.InitializeAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/settings");
        var frame = tab.Page.Locator("#preview-stage iframe:first-child");
        // Leaves the frame as it is between the headers of a page and its first tag.
        await frame.EvaluateAsync("frame => { frame.contentDocument.open(); }");

        await tab.Page.GetByLabel("Name", new() { Exact = true }).FillAsync("Harbour Post");

        await Expect(frame.ContentFrame.Locator(".masthead .name")).ToHaveTextAsync("Harbour Post");
    }

    [Fact]
    public async Task A_new_administrator_brands_the_sample_with_a_preview_and_restores_it()
    {
        await using var browser = new BrowserFixture
        {
            Site = new() { HasSamples = true, Settings = { ["Site__TimeZone"] = "Europe/London" } },
        };
        await browser.InitializeAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", width: 1360);
        var page = tab.Page;
        await page.Locator(".setup-summary a").ClickAndWaitAsync();
        await page.GetByText("Name your publication").ClickAndWaitAsync();
        var preview = page.FrameLocator("#preview-stage iframe:first-child");
        await Expect(preview.Locator(".masthead .name")).ToHaveTextAsync("The Oster Courier");

        await page.GetByLabel("Light design", new() { Exact = true }).FillAsync("blue");
        await Expect(preview.Locator("#failure")).ToContainTextAsync("Colour: Enter a colour such as");
        await page.GetByLabel("Light design", new() { Exact = true }).FillAsync("#1d5a8c");
        await page.GetByLabel("Name", new() { Exact = true }).FillAsync("Harbour Post");
        await page.GetByLabel("Choose a logo").SetInputFilesAsync(Logo);
        await Expect(preview.GetByAltText("Harbour Post")).ToHaveJSPropertyAsync("complete", true);
        Assert.DoesNotContain("Harbour Post", await browser.Site.GetTextAsync("/"));
        await tab.CheckAsync("settings");

        await SaveAndOpenAsync("Design");
        await page.GetByLabel("Custom CSS").Last.FillAsync("/* </style> */\n.masthead { padding-top: 7px }");
        await Expect(preview.Locator(".masthead")).ToHaveCSSAsync("padding-top", "7px");

        await SaveAndOpenAsync("Menu and footer");
        await page.GetByText("Add a menu link").ClickAndWaitAsync();
        await page.Keyboard.TypeAsync("Who we are");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.TypeAsync("/about");
        await preview.Locator(".sections > ul").GetByText("Who we are").PressAsync("Enter");
        await Expect(preview.Locator("main h1")).ToContainTextAsync("About");
        await tab.CheckAsync("settings-navigation");

        await SaveAndOpenAsync("Languages");
        await Expect(page.Locator("[name=timeZone]")).ToBeDisabledAsync();
        var reader = await page.Context.NewPageAsync();
        await reader.GotoAsync("/");
        await Expect(reader.GetByAltText("Harbour Post")).ToBeVisibleAsync();
        await Expect(reader.Locator(".masthead")).ToHaveCSSAsync("padding-top", "7px");
        Assert.Empty(await reader.FindViolationsAsync());
        await reader.CloseAsync();

        await using (
            var phone = await NewsroomPage.OpenAsync(browser, tab.Person, "/newsroom/settings", 390, language: "fa")
        )
        {
            await phone.CheckAsync("settings");
            foreach (var name in new[] { "design", "navigation", "languages", "services", "history" })
            {
                await phone.Page.GotoAsync("/newsroom/settings/" + name);
                await phone.CheckAsync("settings-" + name);
            }
        }

        await page.GetByText("Version history").ClickAndWaitAsync();
        await Expect(page.Locator("dt")).ToHaveTextAsync(["Menu links", "Custom CSS", "Name", "Logo", "Colour"]);
        await tab.CheckAsync("settings-history");
        await page.GetByLabel("Restore version 1").ClickAndWaitAsync();
        await Expect(page.GetByLabel("Name", new() { Exact = true })).ToHaveValueAsync("The Oster Courier");

        async Task SaveAndOpenAsync(string group)
        {
            await page.GetByText("Save and publish").ClickAndWaitAsync();
            await Expect(page.GetByText("The settings were saved.")).ToBeVisibleAsync();
            await page.Locator("#menu").GetByText(group).ClickAndWaitAsync();
        }
    }
}
