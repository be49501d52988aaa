using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The frame, the desk, the palette and an article's page in a browser.</summary>
public sealed class NewsroomDeskTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly string word = "w" + Guid.NewGuid().ToString("N")[..8];

    [Fact]
    public async Task Rows_are_selected_binned_and_opened_by_keyboard_and_sixteen_fit_a_screen()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser);
        var (page, ids) = (tab.Page, new List<string>());
        for (var number = 0; number < 20; number++)
            ids.Insert(0, await tab.Person.CreateDraftAsync($"Draft number {number}"));
        await page.SetViewportSizeAsync(1360, 850);
        await page.GotoAsync("/newsroom?view=mine");
        await Expect(page.Locator(".desk-row").Nth(15)).ToBeInViewportAsync(new() { Ratio = 1 });

        await PressAsync(page, "j x ArrowDown j k x");
        await Expect(page.Locator("#selected")).ToHaveTextAsync("2 selected");
        await tab.CheckAsync("desk-selection");
        await PressAsync(page, "a Tab Tab Tab Tab Enter");
        await Expect(page.GetByRole(AriaRole.Region, new() { Name = "Moved to the bin: 2 of 2" })).ToBeFocusedAsync();
        Assert.Equal(ids[2..], await tab.Person.ListDeskAsync("view=mine"));
        await page.WaitUntilLoadedAsync();
        await tab.CheckAsync("desk-report");

        await PressAsync(page, "j x Escape");
        await Expect(page.Locator("[name=item]:checked")).ToHaveCountAsync(0);
        await page.GetByLabel("Single-key shortcuts").UncheckAsync();
        await PressAsync(page, "j");
        await Expect(page.GetByLabel("Single-key shortcuts")).ToBeFocusedAsync();
        await PressAsync(page, "Space j j Shift+Tab Enter");
        await page.WaitUntilLoadedAsync($"/newsroom/drafts/{ids[3]}$");
    }

    [Fact]
    public async Task The_palette_finds_articles_drafts_pages_and_actions()
    {
        var story = await PostAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, path: "/newsroom?view=bin");
        var page = tab.Page;
        await tab.Person.CreateDraftAsync($"{word} {DeskForms.Markup}");

        await PressAsync(page, "Control+k");
        await page.Keyboard.TypeAsync(word);
        var options = page.GetByRole(AriaRole.Listbox).GetByRole(AriaRole.Option);
        await Expect(options).ToContainTextAsync([DeskForms.Markup, "Bridge " + word, "Show all results"]);
        await PressAsync(page, "ArrowDown");
        await Expect(page.Locator(".palette input")).ToHaveAttributeAsync("aria-activedescendant", "palette-1");
        await tab.CheckAsync("palette");
        await PressAsync(page, "Enter");
        await page.WaitUntilLoadedAsync($"/newsroom/articles/{story.Id}$");

        await page.Locator("#open-palette").PressAsync("Enter");
        await Expect(options.First).ToBeVisibleAsync();
        await tab.CheckAsync("palette-pages");
        await PressAsync(page, "Escape");
        await Expect(page.Locator("#open-palette")).ToBeFocusedAsync();

        // Enter comes before the results of the last letters.
        await PressAsync(page, "Control+k m i n e Enter");
        await page.WaitUntilLoadedAsync("view=mine$");
        await PressAsync(page, "Control+k Enter");
        await page.WaitUntilLoadedAsync("/newsroom/drafts/[^/]*$");
    }

    [Fact]
    public async Task On_a_phone_an_article_is_found_unpublished_and_published_again_by_touch()
    {
        var story = await PostAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, width: 390, touch: true);
        var page = tab.Page;
        await Expect(page.Locator("#menu")).ToBeHiddenAsync();

        await Button(page, "Menu").TapAsync();
        await tab.CheckAsync("menu");
        await Button(page, "Menu").TapAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Published", Exact = true }).TapAsync();
        await page.WaitUntilLoadedAsync("view=published$");
        await page.GetByText("Filters").TapAsync();
        await page.GetByLabel("Author").FillAsync(word);
        await Button(page, "Apply").TapAsync();
        await page.WaitUntilLoadedAsync("author=" + word);
        await page.GetByLabel("Select: Bridge " + word).TapAsync();
        await tab.CheckAsync("desk");
        await Button(page, "Unpublish…").TapAsync();
        await Expect(Button(page, "Unpublish (1)")).ToBeVisibleAsync();
        await tab.CheckAsync("desk-confirmation");
        await Button(page, "Unpublish (1)").TapAsync();
        await Expect(page.GetByText("Unpublished: 1 of 1")).ToBeVisibleAsync();
        await story.WaitForPageAsync(null);

        await page.GotoAsync($"/newsroom/articles/{story.Id}");
        await page.GetByText("Publish again…").TapAsync();
        await tab.CheckAsync("article");
        await Button(page, "Publish again").TapAsync();
        await story.WaitForPageAsync(word);
        await Expect(page.Locator("#receipts li.good")).ToHaveCountAsync(3);
    }

    [Fact]
    public async Task History_and_kill_work_in_Persian_and_the_receipts_turn_green_by_themselves()
    {
        var story = await PostAsync();
        await story.SendAsync("PATCH", new { headline = "پل بسته شد", note = "تیتر" });
        await story.SendAsync("POST /plans", new { time = "2099-01-01T06:00:00Z", dateline = "OSTER" });
        await using var tab = await NewsroomPage.OpenAsync(browser, language: "fa");
        var (page, url) = (tab.Page, $"/newsroom/articles/{story.Id}");
        await tab.CheckAsync("desk-fa");
        await page.GotoAsync(url);
        await page.GetByText("افزودن یادداشت…").ClickAndWaitAsync();
        await tab.CheckAsync("article-fa");
        await page.GetByLabel("تغییرهای نسخهٔ ۲").ClickAndWaitAsync();
        await Expect(page.Locator("ins").First).ToContainTextAsync("پل بسته شد");
        await tab.CheckAsync("diff-fa");

        await page.GotoAsync(url + "/kill");
        await tab.CheckAsync("kill-fa");
        await page.Locator("[name=reason]").FillAsync("نادرست");
        await page.Locator("[name=confirm]").CheckAsync();
        await Button(page, "ابطال مطلب").ClickAndWaitAsync();
        await Expect(page.Locator("#receipts .notice.good")).ToBeVisibleAsync();

        // One process confirms before the page has loaded. So the page gets a red line, which its script must replace.
        var green = await tab.Person.GetPageAsync(url + "/kill");
        var red = green.Replace("id=\"receipts\"", "id=\"receipts\" data-pending").Replace("notice good", "notice bad");
        Assert.NotEqual(green, red);
        await page.RouteAsync("**/kill", route => route.FulfillAsync(new() { Body = red, ContentType = "text/html" }));
        await page.ReloadAsync();
        await Expect(page.Locator("#receipts .notice.bad")).ToBeVisibleAsync();
        await page.UnrouteAllAsync();
        await Expect(page.Locator("#receipts:not([data-pending]) .notice.good")).ToBeVisibleAsync();
        await tab.CheckAsync("kill-receipts");
    }

    private async Task<TestStory> PostAsync()
    {
        var story = new TestStory(browser.Site);
        await story.PostAsync(new { headline = "Bridge " + word, bylines = new[] { word } });
        await story.WaitForPageAsync(word);
        return story;
    }

    private static ILocator Button(IPage page, string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static async Task PressAsync(IPage page, string keys)
    {
        foreach (var key in keys.Split(' '))
            await page.Keyboard.PressAsync(key);
    }
}
