using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>An editor arranges a front.</summary>
public sealed class NewsroomFrontTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestFront front = new(browser.Site);
    private IPage page = null!;

    [Fact]
    public async Task A_front_is_arranged_by_keyboard_and_by_drag_then_previewed_launched_and_undone()
    {
        var ids = await front.PublishAsync(8);
        await using var editor = await NewsroomPage.OpenAsync(
            browser,
            await NewsroomClient.CreateAsync(browser.Site),
            "/newsroom/fronts"
        );
        page = editor.Page;
        // The editor resizes its frame as soon as the page has loaded, which would abort a transition with an error.
        await page.AddInitScriptAsync(
            "addEventListener('pagereveal', e => { if (e.viewTransition) throw new Error('A page fades in.'); })"
        );
        await editor.CheckAsync("fronts");
        await page.GetByRole(AriaRole.Link, new() { Name = front.Section }).PressAsync("Enter");
        await Assertions.Expect(page.Locator("#front-rows .automatic")).ToHaveCountAsync(6);
        await ExpectRowOnStoryAsync(ids[1]);

        await PressAsync("Add “Story 7”", "is now in place 1");
        await PressAsync("Pin “Story 1”", "is now in place 3");
        await page.Keyboard.PressAsync("Alt+ArrowUp");
        await page.Keyboard.PressAsync("Alt+ArrowUp");
        await ExpectStatusAsync("is now in place 1");
        await Assertions.Expect(FindButton("Move “Story 1” up")).ToBeFocusedAsync();
        await ExpectDraftAsync(ids[1], ids[7]);

        await FindRow(ids[2]).DragToAsync(FindRow(ids[7]));
        await ExpectStatusAsync("is now in place 2");
        await ExpectDraftAsync(ids[1], ids[2], ids[7]);
        await ExpectRowOnStoryAsync(ids[2]);
        await editor.CheckAsync("front");

        await page.GetByRole(AriaRole.Link, new() { Name = "Edit the slot of “Story 1”" }).PressAsync("Enter");
        await page.GetByLabel("Headline on this front").FillAsync("Our own words");
        await page.GetByLabel("End of the pin").FillAsync("2099-05-17T06:00");
        await editor.CheckAsync("front-slot");
        await PressAsync("Save to the draft", "The slot is saved");

        // A colleague removes a slot that this page still shows.
        await front.SendAsync("GET");
        await front.SendAsync("PUT /draft", $$"""{"slots":[{{front.State["draft.0"]}},{{front.State["draft.2"]}}]}""");
        await FindButton("Move “Story 7” up").PressAsync("Enter");
        await Assertions.Expect(page.Locator("#front-problem")).ToBeFocusedAsync();
        await editor.CheckAsync("front-conflict");
        await PressAsync("Apply my change to this draft", "is now in place 1");
        await ExpectDraftAsync(ids[7], ids[1]);

        var preview = await page.RunAndWaitForPopupAsync(() =>
            page.GetByRole(AriaRole.Link, new() { Name = "Preview" }).PressAsync("Enter")
        );
        await Assertions.Expect(preview.Locator(".opening h3").Nth(1)).ToHaveTextAsync("Our own words");
        await preview.CloseAsync();
        await page.GetByLabel("Launch at").FillAsync("2098-01-01T06:00");
        await PressAsync("Schedule", "The launch is scheduled");
        await PressAsync("Launch now", "The front is launched");
        await front.WaitForOrderAsync(ids[7], ids[1], ids[0]);
        await page.SetViewportSizeAsync(390, 844);
        await editor.CheckAsync("front");
        await PressAsync("Cancel launch", "is cancelled");
        await PressAsync("Undo launch", "The launch is undone");
        await front.WaitForOrderAsync(ids);
    }

    [Fact]
    public async Task A_story_is_moved_in_its_place_by_touch()
    {
        var ids = await front.PublishAsync(3);
        await using var editor = await NewsroomPage.OpenAsync(
            browser,
            path: "/newsroom/fronts/" + front.Id,
            width: 390,
            touch: true
        );
        page = editor.Page;
        await ExpectRowOnStoryAsync(ids[1]);

        await FindRow(ids[1]).TapAsync();
        await FindButton("Move “Story 1” up").TapAsync();

        await ExpectStatusAsync("is now in place 1");
        await ExpectRowOnStoryAsync(ids[1]);
        await ExpectDraftAsync(ids[1]);
        // Axe counts a button as too small if it happens to be scrolled partly under the sticky header.
        await page.EvaluateAsync("() => scrollTo(0, 0)");
        await editor.CheckAsync("front-touch");

        await page.GetByRole(AriaRole.Link, new() { Name = "Chosen stories" }).ClickAndWaitAsync();
        await editor.CheckAsync("front-block");
        await FindButton("Save to the draft").ClickAndWaitAsync();
        await Assertions.Expect(page.Locator(".fronts-blocks")).ToContainTextAsync("Empty, so readers do not see it");
        await page.AssertFitsAsync("front-blocks");
    }

    [Fact]
    public async Task A_home_page_with_three_towns_is_built_by_keyboard_launched_and_undone()
    {
        await using var paper = new BrowserFixture { Site = new() };
        await paper.InitializeAsync();
        string[] towns = ["Alder", "Birch", "Cedar"];
        for (var number = 0; number < 21; number++)
        {
            var fields = new
            {
                section = towns[number % 3],
                headline = $"Story {number}",
                firstPublished = paper.Site.Now.AddHours(-number),
            };
            await paper.Site.PostArticleAsync(new TestStory(paper.Site).Create(fields));
        }
        await paper.Site.SettleAsync();
        var automatic = TestFront.ReadOrder(await paper.Site.GetTextAsync("/"));
        await using var editor = await NewsroomPage.OpenAsync(paper, path: "/newsroom/fronts/home");
        page = editor.Page;

        foreach (var town in towns)
        {
            await page.GetByRole(AriaRole.Link, new() { Name = "Section", Exact = true }).PressAsync("Enter");
            await Assertions.Expect(page.Locator("[name=name]")).ToBeFocusedAsync();
            foreach (var typed in new[] { town, $"From {town}", "3", "Col" })
            {
                await page.Keyboard.TypeAsync(typed);
                await page.Keyboard.PressAsync("Tab");
            }
            await page.Keyboard.PressAsync("Enter");
            await ExpectStatusAsync("The block is saved");
        }
        await page.GetByRole(AriaRole.Link, new() { Name = "Chosen stories" }).PressAsync("Enter");
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "Story 20" }).PressAsync("Space");
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "Story 19" }).PressAsync("Space");
        await page.Locator(".fronts-search button").ClickAndWaitAsync();
        await Assertions.Expect(page.Locator("[name=article]:checked")).ToHaveCountAsync(2);
        await editor.CheckAsync("front-block");
        await PressAsync("Save to the draft", "The block is saved");
        await page.Locator("#front-rows .is-placed").First.WaitForAsync();
        await PressAsync("Remove the block “Chosen stories”", "is removed");
        await PressAsync("Move the block “From Cedar” up", "has moved up");
        await Assertions.Expect(FindButton("Move the block “From Cedar” up")).ToBeFocusedAsync();
        await page.EvaluateAsync("() => scrollTo(0, 0)");
        await editor.CheckAsync("front-blocks");
        Assert.Equal(automatic, TestFront.ReadOrder(await paper.Site.GetTextAsync("/")));

        await FindButton("Launch now").PressAsync("Enter");
        await FindButton("Undo launch").WaitForAsync();
        await paper.Site.SettleAsync();
        var home = await paper.OpenAsync("/");
        await Assertions
            .Expect(home.Locator(".columns h2"))
            .ToHaveTextAsync(["From Alder", "From Cedar", "From Birch"]);
        await Assertions.Expect(home.Locator(".columns .card")).ToHaveCountAsync(9);

        await FindButton("Undo launch").PressAsync("Enter");
        await Assertions.Expect(FindButton("Undo launch")).ToHaveCountAsync(0);
        await paper.Site.SettleAsync();
        Assert.Equal(automatic, TestFront.ReadOrder(await paper.Site.GetTextAsync("/")));
    }

    private async Task ExpectRowOnStoryAsync(string id)
    {
        await FindRow(id).WaitForAsync();
        var row = (await FindRow(id).BoundingBoxAsync())!;
        var story = (await page.FrameLocator("iframe").Locator($".card:has([href$='{id}'])").First.BoundingBoxAsync())!;
        Assert.Equal(story.X + story.Width / 2, row.X + row.Width / 2, 4.0);
        Assert.Equal(story.Y + story.Height / 2, row.Y + row.Height / 2, 4.0);
    }

    private ILocator FindButton(string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private ILocator FindRow(string id) => page.Locator($"#front-rows [data-article='{id}']");

    private async Task PressAsync(string button, string announcement)
    {
        await FindButton(button).PressAsync("Enter");
        await ExpectStatusAsync(announcement);
    }

    private Task ExpectStatusAsync(string text) =>
        Assertions.Expect(page.Locator("#front-status[role=status]")).ToContainTextAsync(text);

    private async Task ExpectDraftAsync(params string[] ids)
    {
        var state = await front.SendAsync("GET");
        Assert.Equal(
            [.. ids, null],
            Enumerable.Range(0, ids.Length + 1).Select(index => state[$"draft.{index}.articleId"])
        );
    }
}
