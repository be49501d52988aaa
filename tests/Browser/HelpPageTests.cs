using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The help in a browser.</summary>
public sealed class HelpPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData("en", 1280)]
    [InlineData("fa", 390)]
    public async Task Each_kind_of_page_is_accessible(string language, int width)
    {
        string[] paths =
        [
            "",
            "/get-started/tutorial",
            "/deployment/restore",
            "/reference/api/keys",
            "?q=backup",
            "?q=qqq",
        ];
        await using var tab = await NewsroomPage.OpenAsync(browser, "writer", width: width, language: language);

        foreach (var (number, path) in paths.Index())
        {
            await tab.Page.GotoAsync("/newsroom/help" + path);
            await tab.CheckAsync($"help-{language}-{number}");
        }
    }

    [Fact]
    public async Task A_screen_opens_its_help_beside_it_and_the_palette_leads_to_a_heading()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "editor", "/newsroom/inbox");
        var link = tab.Page.GetByRole(AriaRole.Link, new() { Name = "Help" });

        var help = await tab.Page.RunAndWaitForPopupAsync(() => link.ClickAsync());

        await Expect(help.Locator("#menu [aria-current]")).ToHaveTextAsync("Wire inbox");
        await Expect(help.Locator("main img")).Not.ToHaveJSPropertyAsync("naturalWidth", 0);
        await help.WaitUntilLoadedAsync();

        await help.Keyboard.PressAsync("Control+K");
        await help.GetByRole(AriaRole.Combobox).FillAsync("draw a chart");
        await help.GetByRole(AriaRole.Option, new() { Name = "Draw a chart Help" }).ClickAsync();

        await Expect(help.Locator("h2:target")).ToHaveTextAsync("Draw a chart");
        await Expect(help.Locator("h2:target")).ToBeInViewportAsync();
    }
}
