using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A writer and an editor take a small paper through a week.</summary>
public sealed class NewsroomWeekTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Report = "The harbour wall reopens on Saturday after a year of repairs.";

    private NewsroomPage tab = null!;

    private IPage Page => tab.Page;

    private TextEditorPage Text => new(browser.Site, tab);

    [Fact]
    public async Task A_story_goes_from_its_writer_to_the_front_and_into_another_edition()
    {
        await using var writer = await NewsroomPage.OpenAsync(browser, "writer");
        await using var editor = await NewsroomPage.OpenAsync(browser, width: 1360);
        // Playwright begins to catch file dialogs some time after the first handler is added.
        writer.Page.FileChooser += (_, _) => { };
        // A resize aborts the fade between two readers' pages with an error.
        await editor.Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        tab = writer;
        var draft = await WriteAsync();
        tab = editor;
        await Page.GotoAsync(draft);
        await RestoreAsync();
        await ScheduleAndWithdrawAsync();
        var url = await PublishAsync();
        var id = url[^16..];
        await ReadAsync(url);
        await Page.GotoAsync(draft);
        var translation = await TranslateAsync();
        await Page.GotoAsync(draft);
        await CorrectAsync();
        await CorrectTranslationAsync(translation);
        await ArrangeAsync(id);
    }

    [Fact]
    public async Task The_first_article_with_a_picture_takes_eleven_steps()
    {
        await using var own = new BrowserFixture { Site = new() };
        await own.InitializeAsync();
        var link = (string)(await own.Site.SendAsync(HttpMethod.Post, "/api/people/first-link"))["url"]!;
        await using var first = tab = await NewsroomPage.OpenAsync(own, new NewsroomClient(own.Site.Address), link);
        Page.FileChooser += (_, _) => { };
        IFileChooser chooser = null!;
        // A step is a field, a click or a file.
        Func<Task>[] steps =
        [
            () => Page.GetByLabel("Name", new() { Exact = true }).FillAsync("Mara Velde"),
            () => Page.GetByLabel("E-mail").FillAsync("mara@example.org"),
            () => Page.GetByLabel("Password", new() { Exact = true }).FillAsync(NewsroomClient.Password),
            () => PressAsync("Join and write an article"),
            () => Page.Locator(".text-page:focus").PressSequentiallyAsync("Old bridge closes\n\n"),
            () => Text.TypeAsync("It opens again on Saturday."),
            async () => chooser = await Page.RunAndWaitForFileChooserAsync(() => PressAsync("Add a lead picture")),
            () => chooser.SetFilesAsync(TextEditorPage.GetPicturePath("tides.webp")),
            () => Page.Locator(".text-alt input:focus").FillAsync("A tide gauge"),
            () => PressAsync("Publish"),
            () => PressAsync("Publish now"),
        ];

        foreach (var step in steps)
            await step();

        await Page.GotoAsync(await ReadPublishedUrlAsync());
        await Expect(Page.Locator(".story img")).ToHaveAttributeAsync("alt", "A tide gauge");
        Assert.Equal(11, steps.Length);
    }

    private async Task<string> WriteAsync()
    {
        var pictures = new[]
        {
            await TestPicture.UploadAsync(browser.Site),
            await TestPicture.UploadAsync(browser.Site),
        };
        await PressAsync("New article");
        await Expect(Page.Locator(".text-page")).ToBeFocusedAsync();
        await Text.TypeAsync($"Harbour wall reopens{{Enter}}Boats return{{Enter}}{Report}{{Enter}}/libr{{Enter}}");
        foreach (var picture in pictures)
            await Page.Locator($".library-picker [value='{picture.Id}']").CheckAsync();
        await CheckAsync("week-picker");
        await PressAsync("Add the selected");
        foreach (var index in (int[])[0, 1])
        {
            var fields = Page.Locator(".text-figure .text-picture").Nth(index).Locator("[type=text]");
            await fields.First.FillAsync("The wall");
            await fields.Last.FillAsync(index == 0 ? "Ada Berg" : "Jon Eick");
        }
        await Page.Locator(".text-body > p").Last.ClickAndWaitAsync();
        await Text.TypeAsync("/docu{Enter}");
        var chooser = await Page.RunAndWaitForFileChooserAsync(() => PressAsync("Upload"));
        await chooser.SetFilesAsync(
            new FilePayload
            {
                Name = "Council report.pdf",
                MimeType = "application/pdf",
                Buffer = "%PDF-1.4\n"u8.ToArray(),
            }
        );
        await Expect(Page.Locator(".text-body a")).ToHaveTextAsync("Council report (PDF, 1 kB)");
        await CheckAsync("week-story");
        await Page.ClickAsync("#open-publish");
        await Page.ClickAsync("#publish .primary");
        await Expect(Page.Locator("#state")).ToHaveTextAsync("In review");
        return Page.Url;
    }

    private async Task RestoreAsync()
    {
        await Text.MoveAfterAsync("repairs.");
        await Text.TypeAsync("{Control+a}x");
        await OpenDraft.WaitUntilSavedAsync(Page);
        await OpenActionsAsync();
        await CheckAsync("week-actions");
        await Page.ClickAsync("#versions");
        await Page.GetByText("Compare").First.ClickAndWaitAsync();
        await PressAsync("Restore this text");
        await Expect(Page.Locator(".text-body")).ToContainTextAsync(Report);
    }

    private async Task ScheduleAndWithdrawAsync()
    {
        await PressAsync("Publish");
        await Page.CheckAsync("[value=later]");
        await Page.FillAsync("[name=time]", "2099-05-17T06:00");
        await PressAsync("Schedule");
        await Expect(Page.Locator("#publish-title")).ToContainTextAsync("Scheduled for");
        await PressAsync("Keep editing");
        await Expect(Page.Locator("#schedule")).ToContainTextAsync("17 May 2099");
        await PressAsync("Unschedule");
        await Expect(Page.Locator("#schedule")).ToBeEmptyAsync();
        await Expect(Page.Locator("#open-publish")).ToHaveTextAsync("Publish");
    }

    private async Task<string> PublishAsync()
    {
        await OpenActionsAsync();
        await Page.ClickAsync("#tab-details");
        await Page.FillAsync("[name=unpublishAt]", "2099-06-01T12:30");
        await Page.GetByText("Search and sharing", new() { Exact = true }).ClickAndWaitAsync();
        await Page.FillAsync("[name=metaTitle]", "Lowmere harbour wall");
        await Page.CheckAsync("[name=noIndex]");
        await Page.ClickAsync("#share-picture [data-choose]");
        await Page.Locator("[data-item]").First.ClickAndWaitAsync();
        await Page.Locator("#share-picture img").WaitForAsync();
        await CheckAsync("week-details");
        await PressAsync("Publish");
        await Page.Locator("#publish form").WaitForAsync();
        await CheckAsync("week-publish");
        await Expect(Page.GetByLabel("Publish anyway")).ToHaveCountAsync(0);
        await PressAsync("Publish now");
        var url = await ReadPublishedUrlAsync();
        await Page.ReloadAsync();
        await Expect(Page.Locator("[name=unpublishAt]")).ToHaveValueAsync("2099-06-01T12:30");
        return url;
    }

    private async Task ReadAsync(string url)
    {
        await Page.GotoAsync(url);
        await Expect(Page).ToHaveTitleAsync(new Regex("^Lowmere harbour wall"));
        await Expect(Page.Locator("meta[name=robots]")).ToHaveAttributeAsync("content", new Regex("noindex"));
        await Expect(Page.Locator(".shots .credit")).ToContainTextAsync(["Ada Berg", "Jon Eick"]);
        await CheckAsync("week-article");
        var download = await Page.RunAndWaitForDownloadAsync(() =>
            Page.GetByText("Council report (PDF").ClickAndWaitAsync()
        );
        Assert.Equal("council-report.pdf", download.SuggestedFilename);
    }

    private async Task<string> TranslateAsync()
    {
        await OpenActionsAsync();
        await Page.ClickAsync("[data-translate=fa]");
        await Expect(Page.Locator("#original")).ToContainTextAsync(Report);
        await Page.Locator(".text-headline").ClickAsync(new() { ClickCount = 3 });
        await Page.Keyboard.InsertTextAsync("دیوار بندر باز می‌شود");
        await PressAsync("Publish");
        await PressAsync("Publish now");
        Assert.StartsWith("/fa/", await ReadPublishedUrlAsync());
        return Page.Url;
    }

    private async Task CorrectAsync()
    {
        await OpenActionsAsync();
        await Page.ClickAsync("#open-fix");
        await Page.Locator("#quick-fix").WaitForAsync();
        await Text.MoveAfterAsync("Saturday");
        await Text.TypeAsync(" week");
        await PressAsync("Update");
        await Expect(Page.Locator(".checklist")).ToContainTextAsync("will flag its translation");
        await PressAsync("Publish changes");
        await ReadPublishedUrlAsync();
    }

    private async Task CorrectTranslationAsync(string draft)
    {
        await Page.GotoAsync("/newsroom?view=outdated");
        await Expect(Page.Locator(".desk-row")).ToContainTextAsync("Original corrected");
        await CheckAsync("week-desk");
        await Page.GotoAsync(draft);
        await PressAsync("Show the original");
        await Expect(Page.Locator("#original")).ToContainTextAsync("Saturday week");
        await CheckAsync("week-translation");
        await Text.MoveAfterAsync("Saturday");
        await Text.TypeAsync(" هفته");
        await PressAsync("Mark as up to date");
        await Expect(Page.Locator("#original-alert")).ToBeEmptyAsync();
        await PressAsync("Update");
        await PressAsync("Publish changes");
        await ReadPublishedUrlAsync();
        await Page.GotoAsync("/newsroom?view=outdated");
        await Expect(Page.Locator("main")).ToContainTextAsync("All translations are up to date");
    }

    private async Task ArrangeAsync(string id)
    {
        var newer = await new TestFront(browser.Site).PublishAsync(2);
        await Page.GotoAsync("/newsroom/fronts");
        await Page.GetByRole(AriaRole.Link, new() { Name = "Home page" }).First.ClickAndWaitAsync();
        await Page.DragAndDropAsync($"#front-rows [data-article='{newer[1]}']", $"#front-rows [data-article='{id}']");
        await Expect(Page.Locator("#front-status")).ToContainTextAsync("is now in place 1");
        // Dragging scrolls, and axe takes a button that is half under the sticky header for too small.
        await Page.EvaluateAsync("() => scrollTo({ top: 0, behavior: 'instant' })");
        await CheckAsync("week-front");
        await PressAsync("Launch now");
        await Expect(Page.Locator("#front-status")).ToContainTextAsync("The front is launched");
        await browser.Site.SettleAsync();
        await Page.GotoAsync("/");
        await Expect(Page.Locator("main h3")).ToHaveTextAsync(["Story 1", "Harbour wall reopens", "Story 0"]);
    }

    private async Task OpenActionsAsync()
    {
        await Page.Locator(".text-page").WaitForAsync();
        if (await Page.IsHiddenAsync("#panel"))
            await Page.ClickAsync("#toggle-panel");
        await Page.ClickAsync("#tab-actions");
    }

    private async Task<string> ReadPublishedUrlAsync()
    {
        await Expect(Page.Locator("#publish .receipts .done")).ToHaveCountAsync(3);
        return (await Page.GetByRole(AriaRole.Link, new() { Name = "View on the site" }).GetAttributeAsync("href"))!;
    }

    private async Task CheckAsync(string name)
    {
        var width = Page.ViewportSize!.Width;
        await Page.SetViewportSizeAsync(390, 900);
        await tab.CheckAsync(name);
        await Page.SetViewportSizeAsync(width, 900);
        await tab.CheckAsync(name);
    }

    private Task PressAsync(string name) =>
        Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAndWaitAsync();
}
