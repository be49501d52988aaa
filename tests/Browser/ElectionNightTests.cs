using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>One editor takes ward results from a spreadsheet to the home page and to readers' phones.</summary>
public sealed class ElectionNightTests
{
    private const string Sheet =
        "<table><tr><td>Ward<td>Harker<td>Quist<tr><td>Harbour<td>1.204<td>987<tr><td>Mill<td>640<td>911</table>";

    [Fact]
    public async Task Results_are_charted_put_under_a_banner_announced_and_corrected_by_keyboard()
    {
        await using var browser = new BrowserFixture
        {
            Site = new()
            {
                Settings = { ["Audience__AllowedNetworks__0"] = "127.0.0.1/32", ["Site__Notifications"] = "true" },
            },
        };
        await browser.InitializeAsync();
        var site = browser.Site;
        await using var device = await TestDevice.StartAsync();
        using var visitor = new NewsroomClient(site.Address);
        await visitor.SendFormAsync("/_account/push", [.. device.ListFields(), ("section", "news")]);
        var guide = new TestStory(site);
        await guide.PostAsync(new { headline = "How the count works", section = "Guides" });
        await site.WaitForPathAsync(guide.Id);
        await using var editor = await TextEditorPage.OpenAsync(
            browser,
            new
            {
                headline = "Quist wins",
                language = "en",
                section = "News",
                body = "<p>Results</p>",
            }
        );
        var page = editor.Page;
        var draftUrl = page.Url;

        await editor.MoveAfterAsync("Results");
        await editor.TypeAsync("{Enter}");
        await editor.PasteAsync(Sheet, "");
        await page.Locator(".text-page table").WaitForAsync();
        await editor.MoveAfterAsync("Mill");
        await editor.TypeAsync("{Alt+F10}{ArrowRight}{ArrowRight}{Enter}{Tab}Votes{Tab}The count");
        await Expect(page.Locator(".text-doubt")).ToHaveTextAsync("1.204");
        await Expect(page.Locator(".text-chart [role=status]")).ToContainTextAsync("may be a decimal or thousands");
        await editor.Tab.CheckAsync("chart");
        await editor.MoveAfterAsync("1.");
        await editor.TypeAsync("{Backspace},");
        await Expect(page.Locator(".text-doubt")).ToHaveCountAsync(0);

        if (!await page.Locator("#related-search").IsVisibleAsync())
            await page.Locator("[aria-controls=panel]").First.PressAsync("Enter");
        await page.Locator("#related-search").FillAsync("count");
        await FindButton("How the count works").PressAsync("Enter");
        await page.Locator("#open-publish").PressAsync("Enter");
        await Expect(page.Locator("#publish-alert")).ToContainTextAsync(new Regex("follow .News.: 1"));
        await Expect(page.Locator("[name=alertTitle]")).ToHaveAttributeAsync("placeholder", "Quist wins");
        await editor.Tab.CheckAsync("publish-alert");
        await page.Locator("[name=alerts]").PressAsync("Space");
        await PublishAsync();
        var id = (await guide.SendAsync("GET /api/articles?text=Quist"))["articles.0.id"]!;
        var path = await site.WaitForPathAsync(id);

        await page.GotoAsync("/newsroom/fronts/home");
        await FindButton("Banner").PressAsync("Enter");
        await Expect(FindButton("Banner")).ToHaveAttributeAsync("aria-pressed", "true");
        await page.GetByRole(AriaRole.Link, new() { Name = "Table or chart" }).PressAsync("Enter");
        await page.GetByRole(AriaRole.Radio, new() { Name = "Quist wins" }).PressAsync("Space");
        await editor.Tab.CheckAsync("front-table-block");
        await FindButton("Save to the draft").PressAsync("Enter");
        await page.Locator($"#front-rows .is-placed[data-article='{id}']").WaitForAsync();
        await FindButton("Launch now").PressAsync("Enter");
        await FindButton("Undo launch").WaitForAsync();
        await page.EvaluateAsync("() => scrollTo(0, 0)");
        await editor.Tab.CheckAsync("front-banner");
        await site.SettleAsync();
        Assert.Empty(device.Requests);

        await page.GotoAsync("/newsroom/articles/" + id);
        await page.GetByLabel("Title of the notification").FillAsync("It is Quist");
        await editor.Tab.CheckAsync("article-alert");
        await FindButton("Notify readers now").PressAsync("Enter");
        await page.GetByText("The notification is ordered.").WaitForAsync();
        await site.SettleAsync();
        Assert.Equal("It is Quist", (string?)Assert.Single(device.Notifications)["title"]);

        await page.GotoAsync(draftUrl);
        await page.Locator(".text-chart").WaitForAsync();
        await editor.MoveAfterAsync("911");
        await editor.TypeAsync("{Backspace}9");
        await page.Locator("#open-publish").PressAsync("Enter");
        await Expect(page.Locator("#publish")).ToContainTextAsync("This change notifies nobody.");
        await PublishAsync();
        Assert.Contains("<bdi>919</bdi>", await site.Reader.GetStringAsync(path));

        var home = await browser.OpenAsync("/");
        await Expect(home.Locator(".front-banner .chart-value")).ToHaveTextAsync(["1,204", "987", "640", "919"]);
        await Expect(home.Locator(".front-links")).ToHaveTextAsync("How the count works");
        await Expect(home.GetByRole(AriaRole.Cell, new() { Name = "919" })).ToBeAttachedAsync();
        await home.AssertAccessibleAsync("banner");
        await home.SetViewportSizeAsync(390, 844);
        await home.AssertAccessibleAsync("banner");

        ILocator FindButton(string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

        async Task PublishAsync()
        {
            await page.Locator("#publish [data-now]").PressAsync("Enter");
            await Expect(page.Locator("#publish [data-now]")).ToHaveCountAsync(0);
            await site.SettleAsync();
        }
    }
}
