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

        await editor.Page.Locator("#open-publish").ClickAndWaitAsync();
        await editor.Page.Locator("[data-target='picture:1']").ClickAndWaitAsync();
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
        await SendFileAsync(editor, "drop", "drawings.js");
        await Expect(editor.Page.Locator("#toast")).ToContainTextAsync("drawings.js was not uploaded.");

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

    [Fact]
    public async Task Each_picture_of_a_gallery_keeps_its_words_when_it_is_edited_after_publishing()
    {
        await using var editor = await TextEditorPage.OpenAsync(
            browser,
            new
            {
                headline = $"Ferry {Guid.NewGuid():N}",
                body = "<p>Text</p>",
                language = "en",
            }
        );
        await editor.MoveAfterAsync("Text");
        await editor.ChoosePicturesAsync("{Enter}/gal{Enter}", "light-1.webp", "light-2.webp");
        foreach (var index in (int[])[0, 1])
        {
            var fields = editor.Page.Locator(".text-figure .text-picture").Nth(index).Locator("[type=text]");
            await fields.Nth(0).FillAsync("Light " + index);
            await fields.Nth(1).FillAsync("Caption " + index);
            await fields.Nth(2).FillAsync("<Author> " + index);
        }
        var page = await editor.OpenPublishedAsync();
        await Expect(page.Locator(".shots figcaption"))
            .ToHaveTextAsync(["Caption 0 Picture: <Author> 0", "Caption 1 Picture: <Author> 1"]);

        await editor.Page.BringToFrontAsync();
        await editor.Page.ReloadAsync();
        await editor.Page.GetByLabel("Credit", new() { Exact = true }).First.FillAsync("");
        await editor.Page.GetByLabel("Caption of this picture").Last.FillAsync("Another");
        await editor.PublishAsync();
        await browser.Site.SettleAsync();
        await page.ReloadAsync();

        await Expect(page.Locator(".shots figcaption")).ToHaveTextAsync(["Caption 0", "Another Picture: <Author> 1"]);
    }

    // Merging a colleague's change gives the text the stored URLs, while the list keeps those of the editor.
    [Fact]
    public async Task An_upload_is_the_same_picture_with_and_without_the_host_in_its_URL()
    {
        var address = "/media/" + new string('a', 32);
        await using var editor = await TextEditorPage.OpenAsync(
            browser,
            new
            {
                body = $"<figure><img src=\"https://paper.example{address}\" alt=\"Ferry\"></figure><p>Text</p>",
                pictures = new[] { new { address, credit = "Ann" } },
            }
        );

        var credit = editor.Page.GetByLabel("Credit", new() { Exact = true });
        await Expect(editor.Page.Locator(".text-figure").GetByLabel("Credit")).ToHaveValueAsync("Ann");
        await credit.FillAsync("Bob");

        Assert.Equal("Bob", (string?)Assert.Single((await editor.ReadSavedAsync())["pictures"]!.AsArray())!["credit"]);
    }

    [Fact]
    public async Task A_JPEG_that_is_named_like_a_HEIC_photo_is_sent_as_it_is()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Text</p>", "Text");
        using var picture = NetVips.Image.NewFromFile(TextEditorPage.GetPicturePath("owls.webp"));
        var content = Convert.ToBase64String(picture.JpegsaveBuffer());

        var upload = await editor.Page.RunAndWaitForResponseAsync(
            () => editor.Page.Locator(".text-body > p").EvaluateAsync(SendFile, new[] { "drop", "IMG.HEIC", content }),
            "**/newsroom/api/media?*"
        );

        Assert.True(upload.Ok);
        Assert.EndsWith("name=IMG.HEIC", upload.Url);
    }

    // Chromium has no HEIC decoder. It knows a picture by its content, so this file takes the path that Safari's do.
    [Fact]
    public async Task A_HEIC_photo_that_the_browser_can_read_is_sent_as_a_JPEG()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Text</p>", "Text");
        var content = Convert.ToBase64String(await File.ReadAllBytesAsync(TextEditorPage.GetPicturePath("owls.webp")));

        var upload = await editor.Page.RunAndWaitForResponseAsync(
            () => editor.Page.Locator(".text-body > p").EvaluateAsync(SendFile, new[] { "drop", "IMG.HEIC", content }),
            "**/newsroom/api/media?*"
        );

        Assert.True(upload.Ok);
        Assert.EndsWith("name=IMG.jpg", upload.Url);
        Assert.Equal("image/jpeg", await upload.Request.HeaderValueAsync("Content-Type"));
    }

    [Fact]
    public async Task A_dropped_document_becomes_a_link_with_its_type_and_size()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>See:</p>", "See:");
        var content = Convert.ToBase64String([.. "%PDF-1.4\n"u8, .. new byte[1_234_000]]);

        await editor.Page.Locator(".text-body > p").EvaluateAsync(SendFile, new[] { "drop", "Town_plan.pdf", content });

        Assert.Matches(
            @"^<p>See:<a href=""[^""]+/town-plan\.pdf"">Town plan \(PDF, 1\.2 MB\)</a></p>$",
            await editor.ReadBodyAsync()
        );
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
