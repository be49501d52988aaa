using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The editor shows all that waits for a later time.</summary>
public sealed class WaitingChangeTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task The_dialog_shows_the_waiting_notes_and_removes_the_one_that_is_unticked()
    {
        var story = new TestStory(browser.Site);
        await story.PostAsync();
        await story.ReadAsync();
        var editor = await NewsroomClient.CreateAsync(browser.Site);
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
        foreach (var text in (string[])["The date was wrong.", "The name was wrong."])
            await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z", note = new { kind = "Correction", text } });
        await using var tab = await NewsroomPage.OpenAsync(browser, editor, $"/newsroom/drafts/{draft.Id}");
        var page = tab.Page;

        await page.Locator("#open-publish").ClickAsync();
        await Expect(page.GetByLabel("The date was wrong.")).ToBeCheckedAsync();
        await CheckAsync(tab, "publish-notes");
        await page.GetByLabel("The name was wrong.").UncheckAsync();
        await page.Locator("#publish [name=when][value=now]").CheckAsync();
        await page.Locator("#publish .primary").ClickAsync();

        await Expect(page.Locator("#publish-title")).ToHaveTextAsync("Published");
        var shown = await browser.Site.GetArticlePageAsync(story.Id);
        Assert.Contains("The date was wrong.", shown);
        Assert.DoesNotContain("The name was wrong.", shown);
    }

    [Fact]
    public async Task The_dialog_says_that_a_stopped_change_is_no_longer_scheduled()
    {
        var story = new TestStory(browser.Site);
        await story.PostAsync();
        await story.ReadAsync();
        var editor = await NewsroomClient.CreateAsync(browser.Site);
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
        await draft.SetAsync("headline", "Edited");
        await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z" });
        await story.SendAsync("PATCH", new { headline = "A colleague’s headline" });
        await story.WaitForPageAsync("A colleague’s headline");
        await using var tab = await NewsroomPage.OpenAsync(browser, editor, $"/newsroom/drafts/{draft.Id}");

        await tab.Page.Locator("#open-publish").ClickAsync();

        await Expect(tab.Page.Locator("#publish")).ToContainTextAsync("was scheduled, but that has been stopped");
        await CheckAsync(tab, "publish-stopped");
    }

    [Fact]
    public async Task A_note_and_its_time_outlast_closing_the_dialog_and_a_reload_until_they_are_sent()
    {
        var story = new TestStory(browser.Site);
        await story.PostAsync();
        await story.ReadAsync();
        var editor = await NewsroomClient.CreateAsync(browser.Site);
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
        await using var tab = await NewsroomPage.OpenAsync(browser, editor, $"/newsroom/drafts/{draft.Id}");
        var page = tab.Page;
        await page.Locator("#open-publish").ClickAsync();
        await page.Locator(".publish-note summary").ClickAsync();
        await page.Locator("#publish [name=noteKind]").SelectOptionAsync("Retraction");
        await page.Locator("#publish [name=note]").FillAsync("The source was forged.");
        await page.Locator("#publish [name=when][value=later]").CheckAsync();
        await page.Locator("#publish [name=time]").FillAsync("2071-01-12T09:00");

        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Locator("#status")).ToHaveTextAsync("On this device");
        page.Dialog += (_, warning) => warning.AcceptAsync();
        await page.ReloadAsync();
        await Expect(page.Locator("#status")).ToHaveTextAsync("On this device");
        await page.Locator("#open-publish").ClickAsync();

        await Expect(page.Locator("#publish [name=note]")).ToBeVisibleAsync();
        await Expect(page.Locator("#publish [name=note]")).ToHaveValueAsync("The source was forged.");
        await Expect(page.Locator("#publish [name=noteKind]")).ToHaveValueAsync("Retraction");
        await Expect(page.Locator("#publish [name=when][value=later]")).ToBeCheckedAsync();
        await Expect(page.Locator("#publish [name=time]")).ToHaveValueAsync("2071-01-12T09:00");
        await page.Locator("#publish .primary").ClickAsync();
        await Expect(page.Locator("#status")).ToHaveTextAsync("Saved");
    }

    [Fact]
    public async Task A_colleague_who_only_opens_the_dialog_does_not_outdate_this_one()
    {
        await using var ada = await OpenDraft.CreateAsync(browser, "<p>Text</p>");
        await using var ben = await OpenDraft.OpenAsync(
            browser,
            await NewsroomClient.CreateAsync(browser.Site),
            ada.Id
        );
        foreach (var page in new[] { ada.Page, ben.Page })
        {
            await page.Locator("#open-publish").ClickAsync();
            await page.Locator("#publish form").WaitForAsync();
        }

        await ada.Page.Locator("#publish .primary").ClickAsync();

        await Expect(ada.Page.Locator("#publish-title")).ToHaveTextAsync("Published");
    }

    [Fact]
    public async Task The_dialog_says_that_a_time_is_past_the_expiry_before_it_is_confirmed()
    {
        var story = new TestStory(browser.Site);
        await story.PostAsync(new { embargo = "2071-01-01T12:00:00Z", unpublishAt = "2071-01-02T12:00:00Z" });
        await story.ReadAsync();
        var editor = await NewsroomClient.CreateAsync(browser.Site);
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
        await using var tab = await NewsroomPage.OpenAsync(browser, editor, $"/newsroom/drafts/{draft.Id}");
        var page = tab.Page;
        await page.Locator("#open-publish").ClickAsync();
        await Expect(page.Locator("#publish [name=time]")).ToBeVisibleAsync();
        await Expect(page.Locator("#publish-missed")).ToBeHiddenAsync();

        await page.Locator("#publish [name=time]").FillAsync("2071-01-03T12:00");

        await Expect(page.Locator("#publish-missed")).ToBeVisibleAsync();
        await CheckAsync(tab, "publish-missed");
    }

    [Fact]
    public async Task The_dialog_and_the_translations_page_say_when_a_time_is_past_the_translations_expiry()
    {
        var story = new TestStory(browser.Site);
        await story.PostAsync(new { embargo = "2071-01-01T12:00:00Z" });
        await story.ReadAsync();
        var translation = new TestStory(browser.Site);
        var translationOf = new { id = story.Id, version = 1 };
        await translation.PostAsync(
            new
            {
                language = "fr",
                translationOf,
                unpublishAt = "2071-01-02T12:00:00Z",
            }
        );
        await translation.ReadAsync();
        var editor = await NewsroomClient.CreateAsync(browser.Site);
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
        await using var tab = await NewsroomPage.OpenAsync(browser, editor, $"/newsroom/drafts/{draft.Id}");
        var notice = tab.Page.GetByText("Readers would never get a translation");
        await tab.Page.Locator("#open-publish").ClickAsync();
        await Expect(tab.Page.Locator("#publish [name=time]")).ToBeVisibleAsync();
        await Expect(notice).ToBeHiddenAsync();

        await tab.Page.Locator("#publish [name=time]").FillAsync("2071-01-03T12:00");

        await Expect(notice).ToBeVisibleAsync();
        await CheckAsync(tab, "publish-missed-translation");
        await story.SendAsync("PATCH", new { embargo = "2071-01-03T12:00:00Z" });
        await browser.Site.ExpectAsync("the warning", async () =>
            (await editor.GetPageAsync("/newsroom/articles/" + translation.Id)).Contains("Readers would never get it")
        );
    }

    [Fact]
    public async Task The_dialog_asks_before_a_translation_overtakes_its_original()
    {
        var story = new TestStory(browser.Site);
        await story.PostAsync(new { embargo = "2071-01-01T12:00:00Z" });
        await story.ReadAsync();
        var editor = await NewsroomClient.CreateAsync(browser.Site);
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id, translateTo = "fa" });
        await using var tab = await NewsroomPage.OpenAsync(browser, editor, $"/newsroom/drafts/{draft.Id}");
        var page = tab.Page;
        await page.Locator("#open-publish").ClickAsync();
        await Expect(page.Locator("#publish [name=when][value=later]")).ToBeCheckedAsync();
        await Expect(page.Locator("#publish-ahead")).ToBeHiddenAsync();

        await page.Locator("#publish [name=when][value=now]").CheckAsync();
        await page.Locator("#publish .primary").ClickAsync();

        await Expect(page.Locator("#publish-ahead input:invalid")).ToBeFocusedAsync();
        await CheckAsync(tab, "publish-ahead");
        await page.Locator("#publish-ahead input").CheckAsync();
        await page.Locator("#publish .primary").ClickAsync();
        await Expect(page.Locator("#publish-title")).ToHaveTextAsync("Published");
    }

    [Fact]
    public async Task The_editor_shows_an_unfinished_order_until_it_is_cancelled()
    {
        await using var draft = await OpenDraft.CreateAsync(browser, "<p>Text</p>");
        var page = draft.Page;
        // UnfinishedOrderTests has real outages. This site's services cannot be made to fail.
        var status = new { isUnfinished = true, notice = "Publishing is not confirmed yet." };
        await page.RouteAsync("**/order", route =>
            route.Request.Method == "GET" ? route.FulfillAsync(new() { Json = status }) : route.ContinueAsync()
        );
        await page.ReloadAsync();
        await Expect(page.Locator("#order")).ToContainTextAsync(status.notice);
        await CheckAsync(draft.Tab, "editor-order");

        await page.GetByText("Cancel the rest").ClickAsync();

        await Expect(page.Locator("#toast")).ToContainTextAsync("Nothing more is sent.");
        await Expect(page.Locator("#order")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task The_page_of_a_scheduled_translation_asks_before_it_lets_it_come_out_first()
    {
        var original = new TestStory(browser.Site);
        await original.PostAsync(new { embargo = "2071-01-01T00:00:00Z" });
        await original.ReadAsync();
        var story = new TestStory(browser.Site);
        var body = story.Body + "<script>count()</script>";
        await story.PostAsync(
            new
            {
                language = "fr",
                body,
                translationOf = new { id = original.Id, version = 1 },
            }
        );
        await story.ReadAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "editor", "/newsroom/articles/" + story.Id);
        var form = tab.Page.Locator("form[action$=publish-now]");

        await tab.Page.GetByText("Publish now…").ClickAsync();
        await Expect(form).ToContainTextAsync("Readers get it now.");
        await CheckAsync(tab, "article-ahead");
        await form.GetByLabel("Let this translation come out before its original").CheckAsync();
        await form.GetByRole(AriaRole.Button).ClickAndWaitAsync();

        Assert.Equal("published", (await story.ReadAsync())["state"]);
    }

    private static async Task CheckAsync(NewsroomPage tab, string name)
    {
        await tab.CheckAsync(name);
        await tab.Page.SetViewportSizeAsync(390, 800);
        await tab.CheckAsync(name);
        await tab.Page.SetViewportSizeAsync(1280, 800);
    }
}
