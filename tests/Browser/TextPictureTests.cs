using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Pictures in the text editor, from the upload to the readers' page.</summary>
public sealed class TextPictureTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string SendFile = """
        (target, [kind, name, content]) => {
          const data = new DataTransfer();
          data.items.add(new File([Uint8Array.from(atob(content), sign => sign.charCodeAt(0))], name));
          const { right, top } = target.getBoundingClientRect();
          const options = { bubbles: true, cancelable: true, clientX: right - 9, clientY: top + 9 };
          target.dispatchEvent(kind === 'drop'
            ? new DragEvent(kind, { ...options, dataTransfer: data })
            : new ClipboardEvent(kind, { ...options, clipboardData: data }));
        }
        """;

    [Fact]
    public async Task A_lead_picture_and_a_gallery_reach_readers_with_their_texts()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser);
        await editor.Tab.CheckAsync("text-empty");
        await editor.ChoosePicturesAsync("Pictures{Enter}Three{Tab}{Enter}", "ferry.webp");
        await editor.TypeAsync("A ferry{Enter}At dawn{Enter}Eick{Enter}/");
        await editor.Tab.CheckAsync("text-menu");
        await editor.ChoosePicturesAsync("gal{Enter}", "light-1.webp", "light-2.webp");
        await editor.TypeAsync("A <light>{Enter}Two lights");

        await editor.Page.Locator("#open-publish").ClickAsync();
        await editor.Page.Locator("[data-target='picture:1']").ClickAsync();
        await editor.TypeAsync("{Tab}{Space}");
        await editor.Tab.CheckAsync("text-pictures");

        var page = await editor.OpenPublishedAsync();
        Assert.Equal(
            ["A ferry", "A <light>", ""],
            await page.Locator(".story img").EvaluateAllAsync<string[]>("all => all.map(image => image.alt)")
        );
        await Expect(page.Locator(".leading .credit")).ToContainTextAsync("Eick");
        await Expect(page.Locator(".story figcaption")).ToContainTextAsync(["At dawn", "Two lights"]);
    }

    [Fact]
    public async Task A_picture_that_is_removed_after_publishing_leaves_the_page()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Text</p>", "Text");
        await SendFileAsync(editor, "paste", "owls.webp");
        await editor.Page.Locator(".text-alt input:focus").FillAsync("Owls");
        var page = await editor.OpenPublishedAsync();
        await Expect(page.Locator(".body img")).ToHaveAttributeAsync("alt", "Owls");
        var id = (await page.Locator(".story").GetAttributeAsync("data-id"))!;

        await editor.Page.BringToFrontAsync();
        await editor.Page.GetByLabel("Remove picture").PressAsync("Enter");
        await editor.PublishAsync();

        var article = (await TextRoundTripTests.ReadAsync(browser.Site, id))["article"]!;
        Assert.Equal("<p>Text</p>", (string?)article["body"]);
        Assert.Empty(article["pictures"]?.AsArray() ?? []);
    }

    [Fact]
    public async Task A_dropped_picture_keeps_its_place_while_a_colleague_types_and_a_bad_file_gets_an_error()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Here</p><p>Last</p>", "Last");
        await SendFileAsync(editor, "drop", "comet.webm");
        await Expect(editor.Page.Locator("#toast")).ToContainTextAsync("comet.webm was not uploaded.");

        var upload = new TaskCompletionSource<IRoute>();
        await editor.Page.RouteAsync("**/newsroom/api/media?*", route => upload.SetResult(route));
        await SendFileAsync(editor, "drop", "owls.webp");
        await Expect(editor.Page.GetByRole(AriaRole.Progressbar, new() { Name = "owls.webp" })).ToBeVisibleAsync();
        await using var other = new TextEditorPage(
            browser.Site,
            await NewsroomPage.OpenAsync(browser, editor.Tab.Person, editor.Page.Url)
        );
        await other.MoveAfterAsync("Here");
        await other.TypeAsync("{Home}A new first line{Enter}");
        await Expect(editor.Page.Locator(".text-body > p")).ToHaveCountAsync(3);
        await (
            await upload.Task.WaitAsync(TestSite.DefaultTimeout, TestContext.Current.CancellationToken)
        ).ContinueAsync();

        Assert.Matches(
            "^<p>A new first line</p><p>Here</p><figure>.*</figure><p>Last</p>$",
            await editor.ReadBodyAsync()
        );
        await editor.MoveAfterAsync("Last");
        await editor.TypeAsync("{Control+z}");
        Assert.Equal("<p>A new first line</p><p>Here</p><p>Last</p>", await editor.ReadBodyAsync());
    }

    // NewsroomPage fails the test at a request to another host.
    [Fact]
    public async Task A_body_loads_nothing_from_its_hosts_and_runs_no_script()
    {
        var body =
            "<p onclick='document.title=1' style='color:red'>Text <a href='javascript:void(0)'>link</a></p>"
            + "<figure><img src='https://pictures.invalid/a.jpg' onerror='document.title=1'></figure>"
            + "<iframe src='https://frames.invalid/'></iframe><script>document.title=1</script>";
        await using var editor = await TextEditorPage.OpenAsync(browser, body, "Text");

        await Expect(editor.Page.Locator(".text-missing")).ToContainTextAsync("pictures.invalid");
        await Expect(editor.Page.Locator(".text-body").Locator("a, img[src], iframe, script")).ToHaveCountAsync(0);
        Assert.StartsWith("Ferry", await editor.Page.TitleAsync());
    }

    private static async Task SendFileAsync(TextEditorPage editor, string kind, string name)
    {
        var content = Convert.ToBase64String(await File.ReadAllBytesAsync(TextEditorPage.GetPicturePath(name)));
        await editor.Page.Locator(".text-body > p").First.EvaluateAsync(SendFile, new[] { kind, name, content });
    }
}
