using System.Net;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Static pages and redirects are kept in the newsroom, on a wide screen and on a phone.</summary>
public sealed class NewsroomUrlTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private IPage page = null!;

    [Fact]
    public async Task A_static_page_is_written_renamed_ordered_and_merged()
    {
        await using var editor = await NewsroomPage.OpenAsync(browser, path: "/newsroom/pages", width: 1360);
        page = editor.Page;
        await WriteAsync("Our team", "We are four.");
        await page.ReloadAsync();
        await Expect(page.Locator(".text-body")).ToHaveTextAsync("We are four.");
        await page.ClickAsync("#toggle-panel");
        await page.GetByLabel("Path").FillAsync("search");
        await ClickAsync("Publish");
        await ClickAsync("Publish now");
        await Expect(page.Locator("#publish [role=alert]"))
            .ToContainTextAsync("The site itself uses the path “search”");
        await CheckAsync(editor, "page-publish");
        await ClickAsync("Keep editing");
        await page.GetByLabel("Path").FillAsync("paper/team");
        await PublishAsync("Publish", "Publish now");
        await page.GetByLabel("Path").FillAsync("staff");
        await PublishAsync("Update", "Publish changes");
        await CheckAsync(editor, "page-editor");
        await browser.Site.SettleAsync();
        await page.GotoAsync("/paper/team");
        await Expect(page.Locator("article")).ToHaveTextAsync("Our team We are four.");
        Assert.EndsWith("/staff", page.Url);

        await page.GotoAsync("/newsroom/pages");
        await WriteAsync("Jobs", "None today.");
        await PublishAsync("Publish", "Publish now");
        await page.GotoAsync("/newsroom/pages");
        await ClickAsync("Move Jobs up");
        await Expect(page.GetByLabel("Move Jobs down")).ToBeFocusedAsync();
        await CheckAsync(editor, "pages");
        await page.GetByRole(AriaRole.Link, new() { Name = "Remove… Jobs" }).ClickAndWaitAsync();
        await CheckAsync(editor, "page-removal");
        await page.GetByLabel("Page to keep").SelectOptionAsync(new SelectOptionValue { Label = "Our team (/staff)" });
        await ClickAsync("Merge pages");
        await ExpectNoticeAsync("The pages are merged.");
    }

    [Fact]
    public async Task Redirects_are_added_imported_exported_and_deleted()
    {
        await using var administrator = await NewsroomPage.OpenAsync(
            browser,
            "administrator",
            "/newsroom/redirects",
            1360
        );
        page = administrator.Page;
        await AddAsync("/subscribe", "/join", "Saved: /subscribe → /join");
        await AddAsync("/join", "/subscribe", "redirect loop");
        await AddAsync("/search", "/join", "Readers get the live page");
        await page.GetByLabel("File with redirects")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "rules.csv",
                    MimeType = "text/csv",
                    Buffer = "/tag/گذرگاه/,https://letters.example/join,302\nbroken,/a\n"u8.ToArray(),
                }
            );
        await ClickAsync("Import file");
        await ExpectNoticeAsync("Added: 1. Changed: 0. Unchanged: 0. Rejected: 1.");
        await CheckAsync(administrator, "redirects");
        Assert.Contains("/subscribe,/join,301", await administrator.Person.GetPageAsync("/newsroom/redirects/csv"));

        await page.GetByLabel("Search old URLs and targets").FillAsync("subscr");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator(".urls-list li")).ToHaveCountAsync(1);
        await page.GetByRole(AriaRole.Link, new() { Name = "/subscribe" }).ClickAndWaitAsync();
        await CheckAsync(administrator, "redirect");
        await ClickAsync("Delete redirect");
        await ExpectNoticeAsync("The redirect is deleted.");
        Assert.Contains("Deleted a redirect</span>", await administrator.Person.GetPageAsync("/newsroom/audit"));
    }

    private async Task CheckAsync(NewsroomPage opened, string name)
    {
        foreach (var width in new[] { 390, 1360 })
        {
            await page.SetViewportSizeAsync(width, 900);
            await opened.CheckAsync(name);
        }
    }

    private async Task WriteAsync(string title, string text)
    {
        await ClickAsync("New page");
        await Expect(page.Locator(".text-page")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync($"{title}\n\n{text}");
        await OpenDraft.WaitUntilSavedAsync(page);
    }

    private async Task AddAsync(string from, string to, string notice)
    {
        await page.Locator("label [name=from]").FillAsync(from);
        await page.Locator("label [name=to]").FillAsync(to);
        await ClickAsync("Add redirect");
        await ExpectNoticeAsync(notice);
    }

    private async Task PublishAsync(string open, string confirm)
    {
        await ClickAsync(open);
        await ClickAsync(confirm);
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "View on the site" })).ToBeVisibleAsync();
        await ClickAsync("Keep editing");
    }

    private Task ClickAsync(string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAndWaitAsync();

    private Task ExpectNoticeAsync(string text) =>
        Expect(page.Locator(".notice:not([hidden])")).ToContainTextAsync(text);
}
