using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>An editor plans a week, and a writer does their part.</summary>
public sealed class CalendarJourneyTests
{
    [Theory]
    [InlineData("en", 1280, true)]
    [InlineData("en", 1280, false)]
    [InlineData("ar", 390, false)]
    public async Task Five_stories_are_planned_two_moved_and_one_written_and_scheduled(
        string language,
        int width,
        bool drags
    )
    {
        await using var browser = new BrowserFixture { Site = new() };
        await browser.InitializeAsync();
        using var editor = await NewsroomClient.CreateAsync(browser.Site, name: "Eve Desk");
        using var writer = await NewsroomClient.CreateAsync(browser.Site, "writer", name: "ليلى حداد");
        (await NewsroomClient.CreateAsync(browser.Site, "writer", name: "Ada Byron")).Dispose();
        await using var desk = await NewsroomPage.OpenAsync(
            browser,
            editor,
            "/newsroom/calendar?day=2071-05-12",
            width,
            language: language
        );
        var page = desk.Page;
        await page.WaitUntilLoadedAsync();

        await FindDay("12").Locator("[data-add]").PressAsync("Enter");
        foreach (var line in (string[])["Ferry @ليلى", "Budget @Ada", "Choir @Ada #News", "Comet @Eve", "Storm @Eve"])
        {
            await Expect(page.Locator("[name=line]")).ToBeFocusedAsync();
            await page.Keyboard.TypeAsync(line + "\n");
            await Expect(FindDay("12").GetByText(line.Split(' ')[0], new() { Exact = true })).ToBeVisibleAsync();
            await page.WaitUntilLoadedAsync();
        }
        await MoveAsync("Ferry", "13");
        await ExpectAsync("Ferry", "13", "Planned");
        await MoveAsync("Comet", "14");
        await ExpectAsync("Comet", "14", "Planned");
        await desk.CheckAsync($"calendar-{language}-{width}");
        await FindEntry("Ferry").Locator("a").PressAsync("Enter");
        await BriefAndMentionAsync(page);

        await using (
            var own = await NewsroomPage.OpenAsync(browser, writer, "/newsroom?view=waiting", width, language: language)
        )
            await WriteAsync(own);

        await page.ReloadAsync();
        await Expect(page.Locator(".text-page")).ToContainTextAsync("It sails at ten.");
        await page.Locator("#open-publish").PressAsync("Enter");
        await page.Locator("[name=when][value=later]").PressAsync("Space");
        await page.Locator("#publish [name=time]").FillAsync("2071-05-15T06:00");
        await page.RunAndWaitForResponseAsync(
            () => page.Locator("#publish [data-later]").PressAsync("Enter"),
            "**/publish"
        );
        await page.GotoAsync("/newsroom/calendar?day=2071-05-12");
        await ExpectAsync("Ferry", "15", "Scheduled");

        await MoveAsync("Ferry", "14");
        await Expect(page.Locator("#confirm [autofocus]")).ToBeFocusedAsync();
        await desk.CheckAsync($"calendar-confirm-{language}-{width}");
        await page.Locator("[name=confirmed]").PressAsync("Enter");
        await ExpectAsync("Ferry", "14", "Scheduled");
        await Expect(FindEntry("Ferry").Locator("[data-move]")).ToBeFocusedAsync();
        var time = await FindEntry("Ferry").Locator("time").GetAttributeAsync("datetime");
        Assert.Equal(new(2071, 5, 14, 6, 0, 0, default), DateTimeOffset.Parse(time!, CultureInfo.InvariantCulture));
        await page.GotoAsync("/newsroom/calendar?day=2071-05-12&view=month&by=person");
        await desk.CheckAsync($"calendar-month-{language}-{width}");

        ILocator FindDay(string day) => page.Locator($"[data-day='2071-05-{day}']");

        ILocator FindEntry(string title) => page.Locator("[data-entry]", new() { HasText = title });

        async Task ExpectAsync(string title, string day, string kind)
        {
            await Expect(FindDay(day).Locator($"[data-kind={kind}]", new() { HasText = title })).ToBeVisibleAsync();
            await Expect(FindEntry(title)).ToHaveCountAsync(1);
            await page.WaitUntilLoadedAsync();
        }

        async Task MoveAsync(string title, string day)
        {
            if (drags)
            {
                await FindEntry(title).DragToAsync(FindDay(day).Locator("header"));
                return;
            }
            await FindEntry(title).Locator("[data-move]").PressAsync("Enter");
            await Expect(page.Locator("#move [name=day]")).ToBeFocusedAsync();
            await page.Locator("#move [name=day]").FillAsync("2071-05-" + day);
            await page.Keyboard.PressAsync("Enter");
        }
    }

    private static async Task BriefAndMentionAsync(IPage page)
    {
        await page.Locator(".text-page").WaitForAsync();
        await page.Locator("#toggle-panel").PressAsync("Enter");
        await page.Locator("#tab-review").PressAsync("Enter");
        await page.Locator("#plan summary").PressAsync("Enter");
        await page.Locator("#plan [name=deadline]").FillAsync("2071-05-12T16:00");
        await page.Locator("#plan [name=brief]").FillAsync("Ask the captain");
        await Expect(page.Locator("#assignee option")).ToHaveCountAsync(4);
        await page.Locator("#comment-form textarea").FocusAsync();
        await page.Keyboard.TypeAsync("Call first, @حد");
        await page.Keyboard.PressAsync("Tab");
        await page.Keyboard.PressAsync("Enter");
        await page.Keyboard.PressAsync("Control+Enter");
        await Expect(page.Locator("#comments")).ToContainTextAsync(new Regex("@ليلى حداد.+ليلى حداد"));
        await Expect(page.Locator("#brief")).ToContainTextAsync("Ask the captain");
    }

    private static async Task WriteAsync(NewsroomPage tab)
    {
        var page = tab.Page;
        await Expect(page.Locator(".desk-mark")).ToHaveCountAsync(3);
        await page.Locator(".desk-title a").PressAsync("Enter");
        await Expect(page.Locator("#brief [data-brief]")).ToHaveTextAsync("Ask the captain");
        await page.Locator(".text-page").WaitForAsync();
        await tab.CheckAsync("editor-brief");
        await new OpenDraft(tab, "").MoveToParagraphAsync(0);
        await page.Keyboard.TypeAsync("It sails at ten.");
        await Expect(page.Locator("#status")).ToHaveAttributeAsync("data-status", "saved");
    }
}
