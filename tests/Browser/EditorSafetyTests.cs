using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The editor neither loses nor publishes anything unasked.</summary>
public sealed class EditorSafetyTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private IPage page = null!;

    [Fact]
    public async Task A_schedule_stays_in_sight_and_is_stopped_when_its_story_is_returned_with_a_reason()
    {
        await using var editor = await TextEditorPage.OpenAsync(
            browser,
            new { headline = "Fete", body = "<p>Soon</p>" },
            touch: true
        );
        page = editor.Page;
        var path = page.Url.Replace("/drafts", "/api/drafts");
        var id = (string)
            (await editor.Tab.Person.PostJsonAsync(path + "/publish", new { time = "2099-05-17T06:00" }))["articleId"]!;
        await page.ReloadAsync();
        await editor.MoveAfterAsync("Soon");
        await editor.TypeAsync("er");
        await Expect(page.Locator("#schedule"))
            .ToContainTextAsync(new Regex("Scheduled for 17 May 2099.*latest edits"));
        await editor.Tab.CheckAsync("schedule");

        await page.ClickAsync("#toggle-panel");
        await page.ClickAsync("#tab-review");
        await PressAsync("Ask for review");
        await page.FillAsync("#comment-form textarea", "Which day?");
        await PressAsync("Return to writer");
        await Expect(page.Locator("dialog[open]")).ToContainTextAsync("still scheduled");
        await editor.Tab.CheckAsync("schedule-question");
        await page.Locator("dialog[open] .primary").ClickAndWaitAsync();

        await Expect(page.Locator("#comments")).ToContainTextAsync("Which day?");
        await Expect(page.Locator("#schedule")).ToBeEmptyAsync();
        Assert.Equal("withdrawn", (string?)(await browser.Site.GetReceiptsAsync(id))["state"]);
    }

    [Fact]
    public async Task An_open_editor_shows_the_expiry_and_notices_that_a_colleague_has_unpublished()
    {
        var article = new
        {
            headline = "Notice",
            body = "<p>Until May</p>",
            unpublishAt = "2099-05-17T06:00",
        };
        await using var editor = await TextEditorPage.OpenAsync(browser, article, touch: true);
        page = editor.Page;
        var path = page.Url.Replace("/drafts", "/api/drafts");
        var id = (await editor.Tab.Person.PostJsonAsync(path + "/publish", new { }))["articleId"];
        await page.ReloadAsync();
        await Expect(page.Locator("#schedule")).ToContainTextAsync("leaves the site on 17 May 2099");
        await editor.Tab.CheckAsync("expiry");

        await new TestStory(browser.Site).SendAsync($"PATCH /api/articles/{id}", new { status = "Withdrawn" });
        await page.EvaluateAsync("dispatchEvent(new Event('focus'))");

        await Expect(page.Locator("#state")).ToHaveTextAsync("Unpublished");
        await Expect(page.Locator("#schedule")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task Publishing_waits_for_a_replaced_picture_which_loses_the_former_credit_and_shows_when_unpublished()
    {
        var old = await TestPicture.UploadAsync(browser.Site);
        var pictures = new[]
        {
            new
            {
                mediaId = old.Id,
                alt = "Old",
                credit = "Ada Berg",
                caption = "Former",
            },
        };
        await using var editor = await TextEditorPage.OpenAsync(browser, new { headline = "Quay", pictures });
        page = editor.Page;
        var arrival = new TaskCompletionSource();
        await page.RouteAsync("**/newsroom/api/media?*", async route =>
        {
            await arrival.Task;
            await route.ContinueAsync();
        });
        await page.HoverAsync(".text-photo img");
        var chooser = await page.RunAndWaitForFileChooserAsync(() =>
            page.Locator(".text-photo .text-tools button").First.ClickAndWaitAsync()
        );
        await chooser.SetFilesAsync(TextEditorPage.GetPicturePath("owls.webp"));
        await Expect(page.Locator(".text-progress")).ToBeVisibleAsync();
        await PressAsync("Publish");
        await Expect(page.Locator("#publish")).ToContainTextAsync("Waiting for the upload");
        arrival.SetResult();
        await PressAsync("Describe the lead picture, or mark it as decorative.");
        await page.Locator(".text-photo input").First.FillAsync("Owls");
        Assert.DoesNotMatch("Ada Berg|Former", (await editor.ReadSavedAsync()).ToJsonString());

        await editor.PublishAsync();
        await page.ReloadAsync();
        await page.ClickAsync("#toggle-panel");
        await page.ClickAsync("#tab-actions");
        await page.ClickAsync("#unpublish");
        await page.Locator("dialog[open] .primary").ClickAndWaitAsync();
        await Expect(page.Locator("#toast")).ToContainTextAsync("off the site");
        await browser.Site.SettleAsync();
        await page.ReloadAsync();
        await Expect(page.Locator(".text-photo")).ToContainTextAsync("Readers cannot see this picture now");
        await page.ClickAsync("#toggle-panel");
        await editor.Tab.CheckAsync("hidden-picture");
    }

    [Fact]
    public async Task A_deleted_text_comes_back_from_the_history_and_a_new_section_needs_a_tick()
    {
        await new TestStory(browser.Site).PostAsync(new { topics = "Town council".Split(',') });
        const string Words = "The council has put off its vote on the harbour wall.";
        await using var editor = await TextEditorPage.OpenAsync(
            browser,
            new { headline = "Vote", body = $"<p>{Words}</p>" },
            touch: true
        );
        page = editor.Page;
        await editor.MoveAfterAsync("wall.");
        await editor.TypeAsync("{Control+a}x");
        await page.ClickAsync("#toggle-panel");
        await page.ClickAsync("#tab-actions");
        await page.ClickAsync("#versions");
        await page.GetByText("Compare").Last.ClickAndWaitAsync();
        await Expect(page.Locator(".diff ins")).ToContainTextAsync(Words);
        await editor.Tab.CheckAsync("draft-history");
        await page.SetViewportSizeAsync(1280, 900);
        await editor.Tab.CheckAsync("draft-history");
        await PressAsync("Restore this text");
        await Expect(page.Locator(".text-body")).ToHaveTextAsync(Words);

        await page.ClickAsync("#toggle-panel");
        await page.FillAsync("[name=topics]", "Tow");
        await Expect(page.Locator("#topics-names option")).ToHaveAttributeAsync("value", "Town council");
        await page.FillAsync("[name=section]", "Sprot");
        await PressAsync("Publish");
        await PressAsync("Publish now");
        await Expect(page.GetByLabel("Create this section")).ToBeFocusedAsync();
        await editor.Tab.CheckAsync("new-section");
        await PressAsync("Keep editing");
        var original = page.Url;
        await page.ClickAsync("#tab-actions");
        await PressAsync("Duplicate");
        await Expect(page).Not.ToHaveURLAsync(original);
        await Expect(page.Locator(".text-body")).ToHaveTextAsync(Words);
    }

    [Fact]
    public async Task Offline_text_reaches_the_device_after_the_browser_has_cut_its_database()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Start</p>", "Start");
        page = editor.Page;
        await page.RouteAsync("**/sync", route => route.AbortAsync());
        await page.EvaluateAsync(
            """
            () => {
              const { transaction } = IDBDatabase.prototype;
              IDBDatabase.prototype.transaction = function (...names) {
                IDBDatabase.prototype.transaction = transaction;
                this.close();
                return transaction.apply(this, names);
              };
            }
            """
        );
        await editor.TypeAsync("s");
        await Expect(page.Locator("#status")).ToHaveAttributeAsync("data-status", "device");

        // The Enter that ends a composition in Safari.
        await page.ClickAsync("#toggle-panel");
        await page.FillAsync("[name=topics]", "東京");
        await page.Locator("[name=topics]").DispatchEventAsync("keydown", new { key = "Enter", keyCode = 229 });
        await Expect(page.Locator("[name=topics]")).ToHaveValueAsync("東京");
    }

    [Fact]
    public async Task Without_its_database_the_device_keeps_offline_text_and_the_desk_names_the_draft()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Start</p>", "Start");
        page = editor.Page;
        await page.RouteAsync("**/sync", route => route.AbortAsync());
        await page.EvaluateAsync("() => { IDBDatabase.prototype.transaction = () => { throw new Error('Lost'); }; }");
        await editor.TypeAsync("s");
        await Expect(page.Locator("#status")).ToHaveAttributeAsync("data-status", "device");
        page.Dialog += (_, dialog) => dialog.AcceptAsync();

        await page.GotoAsync("/newsroom");
        await Expect(page.Locator("#unsent")).ToContainTextAsync("Ferry");
        await editor.Tab.CheckAsync("unsent");
        await page.UnrouteAllAsync();
        await page.ClickAsync("#unsent a");

        await Expect(page.Locator(".text-body")).ToHaveTextAsync("Starts");
        Assert.Equal("<p>Starts</p>", await editor.ReadBodyAsync());
        await page.WaitForFunctionAsync("() => !Object.keys(localStorage).some(name => name.includes('journal'))");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_first_desk_or_draft_proposes_the_time_zone_of_the_browser(bool isDraft)
    {
        await using var own = new BrowserFixture { Site = new() };
        await own.InitializeAsync();
        using var person = await NewsroomClient.CreateAsync(own.Site, "administrator");
        var draft = new { article = new { headline = "Bins" } };
        var path = isDraft
            ? $"/newsroom/drafts/{(await person.PostJsonAsync("/newsroom/api/drafts", draft))["id"]}"
            : "/newsroom";
        await using var tab = await NewsroomPage.OpenAsync(own, person, path, 390);
        page = tab.Page;
        var session = await page.Context.NewCDPSessionAsync(page);
        await session.SendAsync("Emulation.setTimezoneOverride", new() { ["timezoneId"] = "America/New_York" });
        await page.ReloadAsync();
        await tab.CheckAsync(isDraft ? "time-zone-draft" : "time-zone");
        await PressAsync("Use America/New_York");

        await Expect(page.Locator("#zone-proposal")).ToHaveCountAsync(0);
        Assert.EndsWith(path, page.Url);
        Assert.Contains("America/New_York", await own.Site.Operator.GetStringAsync("/api/site/settings"));
    }

    private Task PressAsync(string name) =>
        page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAndWaitAsync();
}
