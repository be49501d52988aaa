using System.IO.Compression;
using System.Text;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The pages on which a publication moves in.</summary>
public sealed class NewsroomImportTests
{
    [Fact]
    public async Task An_administrator_reads_the_dry_run_adds_media_from_a_folder_and_a_ZIP_file_and_imports()
    {
        await using var browser = new BrowserFixture();
        await browser.InitializeAsync();
        var export = new TestExport("http://127.0.0.1:1");
        var file = export.WordPress(
            export.Post(1, "Regatta &lt; June", more: TestExport.Meta("_thumbnail_id", 11) + export.Comment),
            export.Post(2, "Members", status: "private"),
            export.Post(3, "Unfinished", status: "draft"),
            export.Post(4, "Framed", "[frame]Words &lt; all[/frame]", slug: "latest"),
            export.Attachment(11, "zipped.webp"),
            export.Attachment(12, "loose.webp"),
            export.Attachment(13, "absent.webp")
        );
        using var editor = await NewsroomClient.CreateAsync(browser.Site);
        Assert.Equal(403, (int)(await editor.Http.GetAsync("/newsroom/imports")).StatusCode);
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/imports");
        var page = tab.Page;

        await UploadAsync(page, "Not an export");
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("no export of WordPress");
        await tab.CheckAsync("import-upload");
        // Large enough to be sent in parts.
        await UploadAsync(page, file + new string(' ', 9 << 20));
        await Expect(page.GetByText("The dry run has ended")).ToBeVisibleAsync();
        await Expect(page.Locator(".import-notes").Filter(new() { HasText = "Not public" }))
            .ToContainTextAsync("Members");

        await Expect(page.Locator("#import-doubts")).ToContainTextAsync("Words < all");
        await tab.CheckAsync("import-doubts");
        await page.SetViewportSizeAsync(390, 844);
        await tab.CheckAsync("import-doubts");
        await page.SetViewportSizeAsync(1280, 900);
        await page.GetByLabel("frame").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Mark as harmless" }).ClickAndWaitAsync();
        await Expect(page.Locator(".import-notes").First).ToContainTextAsync("/latest/ shows something else");

        var folder = TestEnvironment.CreateFolder("uploads");
        Directory.CreateDirectory(Path.GetDirectoryName(folder + export.GetUploadPath(""))!);
        await File.WriteAllBytesAsync(folder + export.GetUploadPath("loose.webp"), TestExport.GetPicture(0));
        await page.GetByLabel("Media from a folder").SetInputFilesAsync(Path.Combine(folder, "wp-content/uploads"));
        await Expect(page.GetByText("Media files found: 1 of 3.")).ToBeVisibleAsync();
        var zip = Path.Combine(folder, "media.zip");
        await using (var archive = await ZipFile.OpenAsync(zip, ZipArchiveMode.Create))
        await using (var entry = await archive.CreateEntry("backup" + export.GetUploadPath("zipped.webp")).OpenAsync())
            await entry.WriteAsync(TestExport.GetPicture(1));
        await page.GetByLabel("Media from a ZIP file").SetInputFilesAsync(zip);
        await Expect(page.GetByText("Media files found: 2 of 3.")).ToBeVisibleAsync();
        await page.GetByLabel("Download media").UncheckAsync();
        await tab.CheckAsync("import-dry-run");
        await using (
            var phone = await NewsroomPage.OpenAsync(browser, tab.Person, page.Url, width: 390, language: "fa")
        )
        {
            var notes = phone.Page.Locator(".import-notes").First;
            await Expect(notes).ToContainTextAsync("/latest/");
            await Expect(notes).Not.ToContainTextAsync("shows something else");
            await phone.CheckAsync("import-dry-run");
            await phone.Page.GotoAsync("/newsroom/imports");
            await phone.CheckAsync("import-upload");
        }

        await page.GetByRole(AriaRole.Button, new() { Name = "Start the import" }).ClickAndWaitAsync();
        var outcome = page.GetByText("media files are missing: 1");
        await Expect(outcome).ToContainTextAsync("added: 4");
        await Expect(outcome).ToContainTextAsync("Media files stored: 2");
        await tab.CheckAsync("import-done");
        Assert.Contains("absent.webp is missing", await tab.Person.GetPageAsync(page.Url + "/report"));
        Assert.Contains("Started an import", await tab.Person.GetPageAsync("/newsroom/audit"));
        await page.GotoAsync("/newsroom");
        await page.GetByText("Unfinished " + export.Run).ClickAndWaitAsync();
        await Expect(page.GetByText("Report number 3.")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task An_editor_publishes_the_posts_that_may_have_been_paid()
    {
        await using var browser = new BrowserFixture();
        await browser.InitializeAsync();
        var export = new TestExport("https://paid.invalid");
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/imports");
        var page = tab.Page;
        await UploadAsync(page, export.WordPress(export.Post(1, "Tides"), export.Post(2, "Tolls")), "Yes: keep the");
        await page.GetByRole(AriaRole.Button, new() { Name = "Start the import" }).ClickAndWaitAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "Decide on imported posts" }).ClickAndWaitAsync();
        await tab.CheckAsync("held-posts");
        await page.SetViewportSizeAsync(390, 844);

        await page.GetByLabel("Tides").CheckAsync();
        await page.GetByLabel("Who may read them").SelectOptionAsync("Everybody");
        await page.GetByText("Publish the ticked posts").ClickAndWaitAsync();
        await Expect(page.GetByText("Published: 1.")).ToBeVisibleAsync();
        await tab.CheckAsync("held-posts");

        await page.GetByLabel("Who may read them").SelectOptionAsync("Everybody");
        await page.GetByText("Publish all that match").ClickAndWaitAsync();
        await Expect(page.GetByText("No such post is waiting.")).ToBeVisibleAsync();
    }

    private static async Task UploadAsync(IPage page, string content, string paidPosts = "No, or the file is not")
    {
        var file = new FilePayload
        {
            Name = "bell.xml",
            MimeType = "text/xml",
            Buffer = Encoding.UTF8.GetBytes(content),
        };
        await page.GetByLabel(paidPosts).CheckAsync();
        await page.GetByLabel("Export file").SetInputFilesAsync(file);
        await page.GetByText("Upload and check").ClickAndWaitAsync();
    }
}
