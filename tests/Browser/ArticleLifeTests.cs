using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>An article from the empty page through review, publication and correction to its kill.</summary>
public sealed class ArticleLifeTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Markup = "<img src=x onerror=alert(1)>\"'&amp;";

    private static readonly string PictureFile = Path.Combine(TestEnvironment.Root, "docs/images/persian.png");

    private IPage page = null!;
    private bool isTouch;

    [Fact]
    public async Task The_first_page_leads_to_a_published_article_with_a_picture_in_eleven_steps()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        using var link = await site.Operator.PostAsync("/api/people/first-link", null);
        var url = (string)(await link.Content.ReadFromJsonAsync<JsonNode>())!["url"]!;
        await using var tab = await NewsroomPage.OpenAsync(browser, new NewsroomClient(site.Address), url);
        page = tab.Page;
        // A step is a field, a click or a file.
        Func<Task>[] steps =
        [
            () => page.Locator("[name=name]").FillAsync("Mara Velde"),
            () => page.Locator("[name=email]").FillAsync("mara@example.org"),
            () => page.Locator("[name=password]").FillAsync(NewsroomClient.Password),
            () => page.Locator("form .primary").ClickAndWaitAsync(),
            () => Find("New article").First.ClickAndWaitAsync(),
            () => TypeAsync(".text-page", "Ferry runs again\n\n"),
            () => page.Keyboard.TypeAsync("It runs every hour."),
            DropPictureAsync,
            () => TypeAsync(".text-photo input", "The ferry at the quay"),
            () => Find("Publish").ClickAndWaitAsync(),
            () => Find("Publish now").ClickAndWaitAsync(),
        ];
        Assert.Equal(11, steps.Length);
        foreach (var step in steps)
            await step();
        var article = await site.GetTextAsync(await ReadPublishedPathAsync());
        Assert.Contains("It runs every hour.", article);
        Assert.Contains("alt=\"The ferry at the quay\"", article);
    }

    [Theory]
    [InlineData(false, Traits = ["level", "gate"])]
    [InlineData(true)]
    public async Task An_article_lives_its_whole_life_by_keyboard_alone_and_by_touch_on_a_phone(bool touch)
    {
        isTouch = touch;
        await new TestStory(browser.Site).PostAsync(new { section = "News / Local" });
        var headline = touch ? "Market opens early" : "Ferry runs again";
        await using var writer = await NewsroomPage.OpenAsync(
            browser,
            "writer",
            width: touch ? 390 : 1280,
            touch: touch
        );
        await using var editor = await NewsroomPage.OpenAsync(
            browser,
            "editor",
            width: touch ? 390 : 1280,
            touch: touch
        );
        page = writer.Page;
        await WriteAsync(writer, headline);

        page = editor.Page;
        await OpenWaitingAsync(headline);
        await PressAsync(Find("Return to writer"));
        await ExpectAsync("#state", "Returned");
        await FillAsync(page.Locator("#comment-form textarea"), "Which day?");
        await PressAsync(Find("Add comment"));
        await ExpectAsync("#comments", "Which day?");
        await editor.CheckAsync("review");

        page = writer.Page;
        await OpenWaitingAsync(headline);
        await PressAsync(Find("Resolve"));
        await Find("Reopen").WaitForAsync();
        await PressAsync(Find("Ask for review"));
        await ExpectAsync("#state", "In review");

        page = editor.Page;
        await PressAsync(page.Locator("#toggle-panel"));
        await PreviewAsync(headline);
        var path = await PublishAsync(editor);
        await CorrectAsync(editor, path);
        await KillAsync(path);
    }

    [Fact]
    public async Task Markup_in_every_field_stays_text_and_a_comment_on_a_passage_never_reaches_readers()
    {
        using var person = await NewsroomClient.CreateAsync(browser.Site, name: Markup);
        await using var tab = await NewsroomPage.OpenAsync(browser, person, language: "fa");
        page = tab.Page;
        page.Dialog += (_, _) => Assert.Fail("A script ran.");
        await page.Locator(".sidebar .primary").ClickAndWaitAsync();
        await TypeAsync(".text-page", $"{Markup}\n{Markup}\n{Markup}");
        await page.Keyboard.PressAsync("Shift+Home");
        await page.Keyboard.PressAsync("Control+Alt+m");
        await TypeAsync("#comment-form textarea", "PRIVATE" + Markup);
        await page.Keyboard.PressAsync("Control+Enter");
        await ExpectAsync("#comments", "PRIVATE" + Markup);
        await ExpectAsync(".text-body [data-comment]", "onerror");
        await page.ClickAsync("#tab-details");
        foreach (var name in new[] { "section", "topics", "bylines", "slug", "dateline", "keyPoints" })
            await page.FillAsync($"[name={name}]", Markup);
        await tab.CheckAsync("panel-fa");
        await page.ClickAsync("#open-publish");
        await page.CheckAsync("[name=createsSection]");
        await page.ClickAsync("#publish .primary");
        var html = await browser.Site.GetTextAsync(await ReadPublishedPathAsync());
        Assert.Contains("&lt;img src=x onerror", html);
        Assert.All(["<img src=x", "PRIVATE", "data-comment"], text => Assert.DoesNotContain(text, html));

        await page.ReloadAsync();
        await page.ClickAsync(".text-headline");
        await page.Keyboard.TypeAsync("!");
        await page.ClickAsync("#open-publish");
        await ExpectAsync(".publish-diff", "onerror");
        await tab.CheckAsync("changes-fa");
        Assert.Equal(0, await page.Locator("img[src=x]").CountAsync());
    }

    private async Task WriteAsync(NewsroomPage tab, string headline)
    {
        await PressAsync(Find("New article").First);
        await TypeAsync(".text-page", $"{headline}\nFrom Monday.\nThe town says that it costs 4 crowns.");
        var chooser = await page.RunAndWaitForFileChooserAsync(() =>
            PressAsync(Find("Add a lead picture"), "Shift+Tab")
        );
        await chooser.SetFilesAsync(PictureFile);
        await page.Locator(".text-photo input").First.WaitForAsync();
        await PressAsync(page.Locator("#toggle-panel"));
        await FillAsync(page.Locator("[name=section]"), "News / Local");
        await FillAsync(page.Locator("[name=slug]"), "chosen-slug");
        await tab.CheckAsync("panel");

        await PressAsync(Find("Submit"), "Shift+Tab");
        await ExpectAsync(".checklist", "Required");
        await tab.CheckAsync("checklist");
        await PressAsync(Find("Describe the lead picture, or mark it as decorative."));
        await TypeAsync(".text-photo input", "A page in Persian");
        await PressAsync(Find("Submit"), "Shift+Tab");
        await PressAsync(page.Locator("#publish .primary"));
        await ExpectAsync("#state", "In review");
    }

    private async Task OpenWaitingAsync(string headline)
    {
        await page.GotoAsync("/newsroom?view=waiting");
        await PressAsync(page.GetByRole(AriaRole.Link, new() { Name = headline }));
        await ExpectAsync(".text-headline", headline);
        if (isTouch)
            await PressAsync(page.Locator("#toggle-panel"));
    }

    private async Task PreviewAsync(string headline)
    {
        await PressAsync(Find("Preview"), "Shift+Tab");
        await Assertions.Expect(page.FrameLocator("iframe").Locator("h1")).ToHaveTextAsync(headline);
        await PressAsync(Find("Share"));
        await ExpectAsync("#shared", "Anybody with this link");
        Assert.Contains(headline, await browser.Site.GetTextAsync(await page.InputValueAsync("#share-url")));
        await PressAsync(Find("Close"), "Shift+Tab");
    }

    private async Task<string> PublishAsync(NewsroomPage tab)
    {
        await PressAsync(Find("Publish"));
        await PressAsync(Find("Publish now"));
        var path = await ReadPublishedPathAsync();
        await Assertions.Expect(page.Locator(".receipts .done")).ToHaveCountAsync(3);
        await tab.CheckAsync("receipts");
        Assert.Contains("alt=\"A page in Persian\"", await browser.Site.GetTextAsync(path));
        await PressAsync(Find("Keep editing"));
        return path;
    }

    private async Task CorrectAsync(NewsroomPage tab, string path)
    {
        await (isTouch ? page.TapAsync(".text-headline") : FocusAsync(page.Locator(".text-page"), "Tab"));
        await page.Keyboard.PressAsync("End");
        await page.Keyboard.TypeAsync(" forthwith");
        await ExpectAsync("#state", "Unpublished edits");
        Assert.DoesNotContain("forthwith", await browser.Site.GetTextAsync(path));
        await PressAsync(Find("Update"), "Shift+Tab");
        await ExpectAsync(".publish-diff ins", "forthwith");
        await PressAsync(page.GetByText("Add a note for readers"));
        await FillAsync(page.GetByLabel("Text of the note"), "We left out the day.");
        await tab.CheckAsync("changes");
        await PressAsync(Find("Publish changes"));
        Assert.Equal(path, await ReadPublishedPathAsync());
        Assert.Contains("/chosen-slug-", path);
        await browser.Site.ExpectAsync("the correction", async () =>
            (await browser.Site.GetTextAsync(path)).Contains("We left out the day.")
        );
        Assert.Contains("forthwith", await browser.Site.GetTextAsync(path));
        await PressAsync(Find("Keep editing"));
    }

    private async Task KillAsync(string path)
    {
        await PressAsync(page.Locator("#toggle-panel"));
        if (isTouch)
            await page.TapAsync("#tab-actions");
        else
            await page.Keyboard.PressAsync("ArrowRight");
        await PressAsync(page.GetByRole(AriaRole.Link, new() { Name = "History and takedown" }));
        await PressAsync(page.GetByRole(AriaRole.Link, new() { Name = "Changes in version 2" }));
        await ExpectAsync(".diff", "forthwith");
        await PressAsync(page.Locator("main header a"));
        await PressAsync(page.GetByRole(AriaRole.Link, new() { Name = "Kill…" }));
        await FillAsync(page.Locator("[name=reason]"), "It was never true.");
        await PressAsync(page.Locator("[name=confirm]"), key: "Space");
        await PressAsync(Find("Kill the article"));
        await ExpectAsync("#receipts", "gone everywhere.");
        using var gone = await browser.Site.Reader.GetAsync(path);
        Assert.Equal(HttpStatusCode.Gone, gone.StatusCode);
    }

    private ILocator Find(string button) => page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true });

    private Task ExpectAsync(string selector, string text) =>
        Assertions.Expect(page.Locator(selector)).ToContainTextAsync(text);

    private async Task<string> ReadPublishedPathAsync() =>
        (await page.Locator("#publish a.primary[href]").GetAttributeAsync("href"))!;

    // Types where the page has put the focus by itself.
    private async Task TypeAsync(string focused, string text)
    {
        await page.WaitForFunctionAsync("selector => document.activeElement.matches(selector)", focused);
        await page.Keyboard.TypeAsync(text);
    }

    private async Task PressAsync(ILocator control, string move = "Tab", string key = "Enter")
    {
        await (isTouch ? control.TapAsync() : FocusAsync(control, move));
        if (!isTouch)
            await page.Keyboard.PressAsync(key);
    }

    private async Task FillAsync(ILocator field, string text)
    {
        await (isTouch ? field.TapAsync() : FocusAsync(field, "Tab"));
        await page.Keyboard.TypeAsync(text);
    }

    private async Task FocusAsync(ILocator control, string key)
    {
        await control.WaitForAsync();
        await page.WaitUntilLoadedAsync();
        // The control is looked up each time, because a list that is drawn again replaces its elements.
        const string HasFocus = "control => control === document.activeElement";
        for (var presses = 0; !await control.EvaluateAsync<bool>(HasFocus); presses++)
        {
            Assert.True(presses < 80, $"{key} does not reach {control}.");
            await page.Keyboard.PressAsync(key);
        }
    }

    private async Task DropPictureAsync() =>
        await page.Locator(".text-add-lead")
            .EvaluateAsync(
                """
                (place, content) => {
                  const [dataTransfer, { x, y }] = [new DataTransfer(), place.getBoundingClientRect()];
                  const bytes = Uint8Array.from(atob(content), c => c.charCodeAt(0));
                  dataTransfer.items.add(new File([bytes], 'ferry.png', { type: 'image/png' }));
                  const drop = { dataTransfer, bubbles: true, cancelable: true, clientX: x + 9, clientY: y + 9 };
                  place.dispatchEvent(new DragEvent('drop', drop));
                }
                """,
                Convert.ToBase64String(await File.ReadAllBytesAsync(PictureFile))
            );
}
