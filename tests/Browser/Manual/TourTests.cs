using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser.Manual;

/// <summary>Visits the pages that the README and the editors' guides show, on the sample site.</summary>
public sealed class TourTests
{
    private BrowserFixture browser = null!;

    [Fact]
    public async Task The_sample_site_has_what_the_screenshots_show()
    {
        await using var fixture = browser = new() { Site = new() { HasSamples = true } };
        await browser.InitializeAsync();
        var samples = await browser.Site.WaitForSamplesAsync();
        var ferry = samples.Find("ferry");

        await ReadAsync("home", "/", "The Oster Courier");
        await ReadAsync("article", $"/articles/{ferry["id"]}", "forty bicycles");
        await ReadAsync("persian", "/fa", "پیک", width: 390);
        await ReadAsync("dark", $"/articles/{samples.Find("storm")["id"]}", "Live", width: 390, isDark: true);

        var mara = await NewsroomClient.CreateAsync(browser.Site, name: "Mara Velde");
        await using var tab = await NewsroomPage.OpenAsync(browser, mara);
        await EditTogetherAsync(tab.Page, ferry);
        await tab.Page.GotoAsync("/newsroom");
        await Expect(tab.Page.Locator("main")).ToContainTextAsync("forty bicycles");
        await tab.Page.SaveForManualAsync("desk");
        await ReviewAsync(tab.Page);
    }

    private async Task ReadAsync(string name, string path, string text, int width = 1280, bool isDark = false)
    {
        var reader = new NewsroomClient(browser.Site.Address);
        await using var tab = await NewsroomPage.OpenAsync(browser, reader, path, width, dark: isDark);
        await Expect(tab.Page.Locator("body")).ToContainTextAsync(text);
        await tab.Page.SaveForManualAsync(name);
    }

    private async Task EditTogetherAsync(IPage page, JsonNode article)
    {
        await page.GotoAsync($"/newsroom/articles/{article["id"]}/edit");
        await page.Locator(".text-headline").ClickAndWaitAsync();
        await page.Keyboard.PressAsync("ArrowDown");
        await page.Keyboard.PressAsync("End");
        for (var word = 0; word < 2; word++)
            await page.Keyboard.PressAsync("Control+Shift+ArrowLeft");
        await page.Keyboard.PressAsync("Control+Alt+m");
        await page.Locator("#comment-form textarea").FillAsync("The timetable says forty-two. Can you check?");
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(page.Locator("#comments")).ToContainTextAsync("forty-two");

        var lena = await NewsroomClient.CreateAsync(browser.Site, "writer", name: "Lena Abernathy");
        await using var colleague = await NewsroomPage.OpenAsync(browser, lena, page.Url);
        await colleague
            .Page.Locator(".text-body p")
            .First.ClickAsync(
                new()
                {
                    Position = new() { X = 200, Y = 12 },
                }
            );
        await Expect(page.Locator(".text-body .editor-cursor[data-name='Lena Abernathy']")).ToHaveCountAsync(1);
        await page.SaveForManualAsync("editor");
    }

    private async Task ReviewAsync(IPage page)
    {
        foreach (
            var (headline, text) in new[]
            {
                ("Wind farm off Halder wins its permit", "Twelve turbines are to stand west of the islands."),
                ("Rail fares to rise by four per cent", "Season tickets will cost more from January."),
                ("Coast guard to close two stations", "Rescues in the sound would be run from Oster instead."),
            }
        )
            await new TestStory(browser.Site).SendWireAsync(
                new
                {
                    headline,
                    body_html = $"<p>{text}</p>",
                    ednote = "Hold until Friday, after the staff meeting",
                    copyrightholder = "Northern Press",
                }
            );
        await page.GotoAsync("/newsroom/inbox");
        await Expect(page.Locator("#item")).ToContainTextAsync("Hold until Friday");
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Publish" }).First).ToBeEnabledAsync();
        await page.SaveForManualAsync("inbox");
    }
}
