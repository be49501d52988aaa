using System.Net;
using System.Text;
using Broadsheet.Tests.EndToEnd.Recordings;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>The media library, from dropped files to the readers' page.</summary>
public sealed class MediaPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string DropFiles = """
        files => {
          const dataTransfer = new DataTransfer();
          for (const [name, content] of files)
            dataTransfer.items.add(new File([Uint8Array.from(atob(content), sign => sign.charCodeAt(0))], name));
          document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));
        }
        """;

    private const string PasteFile = """
        content => {
          const clipboardData = new DataTransfer();
          const bytes = Uint8Array.from(atob(content), sign => sign.charCodeAt(0));
          clipboardData.items.add(new File([bytes], 'agency.jpg', { type: 'image/jpeg' }));
          const paste = new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData });
          document.activeElement.dispatchEvent(paste);
        }
        """;

    [Fact]
    public async Task Dropped_pictures_are_described_and_chosen_for_an_article()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, path: "/newsroom/media");
        var page = tab.Page;
        string[] names = ["author-lena-abernathy.webp", "drawings.js", "author-oskar-linde.webp", "comet.webm"];
        await page.EvaluateAsync(
            DropFiles,
            names.Select(name =>
                new[] { name, Convert.ToBase64String(File.ReadAllBytes(TextEditorPage.GetPicturePath(name))) }
            )
        );
        await Expect(page.Locator("#uploads")).ToContainTextAsync("3 of 4 uploaded. 1 failed.");
        await Expect(page.Locator("#uploads [data-state=failed]")).ToContainTextAsync("in the format JPEG");
        await Expect(page.Locator("#uploads video")).ToHaveCountAsync(1);
        await Expect(page.Locator(".library-grid")).ToContainTextAsync("author-lena-abernathy.webp");
        await tab.CheckAsync("media");

        await page.Locator(".library-grid").GetByText("comet.webm").ClickAndWaitAsync();
        await page.WaitForFunctionAsync("() => document.querySelector('.library-file video')?.duration > 0");
        await tab.CheckAsync("media-video");

        await page.GotoAsync("/newsroom/media?q=abernathy+webp");
        await page.Locator(".library-tile").ClickAndWaitAsync();
        var box = (await page.Locator("#focus:enabled").BoundingBoxAsync())!;
        await page.Mouse.ClickAsync(box.X + box.Width / 2, box.Y + 1);
        await page.Keyboard.PressAsync("Shift+ArrowLeft");
        await page.Keyboard.PressAsync("ArrowDown");
        await Expect(page.Locator("#focus-status")).ToHaveTextAsync("40% from the left, 2% from the top");
        Assert.Equal(0, await page.Locator("[data-crop]").First.EvaluateAsync<int>("crop => crop.viewBox.baseVal.y"));
        await page.Locator("[name=caption]").FillAsync("Quayside <portrait>");
        await page.Locator("[name=credit]").FillAsync("Eick");
        await page.Locator("[name=alt]").FillAsync("A face");
        await page.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAndWaitAsync();
        await Expect(page.Locator(".notice.good")).ToContainTextAsync("Saved.");
        await page.SetViewportSizeAsync(390, 800);
        await tab.CheckAsync("media-picture");

        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Text</p>", "Text");
        await editor.Page.GetByRole(AriaRole.Button, new() { Name = "From the library" }).ClickAndWaitAsync();
        await editor.Page.Locator(".library-picker [name=q]").FillAsync("quayside portrait");
        await Expect(editor.Page.Locator("[data-item]")).ToHaveCountAsync(1);
        await editor.Tab.CheckAsync("media-picker");
        await editor.Page.Locator("[data-item]").PressAsync("Enter");
        await Expect(editor.Page.Locator(".text-photo")).ToContainTextAsync("Quayside <portrait>");
        await editor.ReadSavedAsync();
        await page.ReloadAsync();
        await Expect(page.Locator(".library-uses")).ToContainTextAsync("Draft");

        var article = await editor.OpenPublishedAsync();
        await Expect(article.Locator(".leading img")).ToHaveAttributeAsync("alt", "A face");
        await Expect(article.Locator(".leading figcaption")).ToContainTextAsync("Quayside <portrait>");
        await Expect(article.Locator(".leading .credit")).ToContainTextAsync("Eick");
        Assert.EndsWith("-16x9-40x2.jpg", await article.Locator("[property='og:image']").GetAttributeAsync("content"));
    }

    [Fact]
    public async Task A_photos_instructions_are_shown_before_it_is_used()
    {
        const string Instructions = "EMBARGO until Monday 6 am. No online use outside Europe; no <archive>.";
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Text</p>", "Text");
        var page = editor.Page;
        await page.GetByRole(AriaRole.Button, new() { Name = "From the library" }).ClickAndWaitAsync();
        await page.Locator(".library-picker [type=file]").SetInputFilesAsync(CreatePhoto(Instructions, 640));
        await Expect(page.Locator(".library-picker .notice")).ToContainTextAsync("Read its terms");
        await Expect(page.Locator(".library-picker [data-item]")).ToContainTextAsync(Instructions);
        await page.Locator(".library-picker [name=q]").PressAsync("Enter");
        await Expect(page.Locator(".library-picker .notice")).ToBeHiddenAsync();
        await editor.Tab.CheckAsync("media-picker-terms");
        await page.SetViewportSizeAsync(390, 800);
        await editor.Tab.CheckAsync("media-picker-terms");
        await page.Locator("[data-item]", new() { HasText = Instructions }).ClickAndWaitAsync();
        await Expect(page.Locator(".text-photo img")).ToBeVisibleAsync();

        await using var library = await NewsroomPage.OpenAsync(browser, path: "/newsroom/media?q=embargo");
        await Expect(library.Page.Locator(".library-tile")).ToContainTextAsync(Instructions);
        await library.Page.GotoAsync("/newsroom/media");
        await library.CheckAsync("media-terms");
    }

    [Fact]
    public async Task The_instructions_of_a_photo_that_is_pasted_into_the_text_are_shown()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Text</p>", "Text");
        var photo = CreatePhoto("Print only", 660);
        await editor.Page.GetByText("Text", new() { Exact = true }).Last.ClickAndWaitAsync();
        await editor.Page.EvaluateAsync(PasteFile, Convert.ToBase64String(photo.Buffer));
        await Expect(editor.Page.GetByText("Terms of agency.jpg: Print only")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_large_recording_is_sent_in_parts_and_goes_on_after_a_broken_connection()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, "writer", "/newsroom/media");
        var (page, offsets) = (tab.Page, new List<string>());
        await page.RouteAsync("**/api/uploads/*?offset=*", route =>
        {
            offsets.Add(route.Request.Url.Split('=')[^1]);
            return offsets.Count == 2 ? route.AbortAsync() : route.ContinueAsync();
        });
        var path = Path.Combine(TestEnvironment.CreateFolder("uploads"), "council.mp3");
        await File.WriteAllBytesAsync(path, UploadTests.CreateMp3(21_000));

        await page.Locator("[type=file]").First.SetInputFilesAsync(path);

        await Expect(page.Locator(".library-grid")).ToContainTextAsync("council.mp3");
        Assert.Equal(["0", "8388608", "8388608"], offsets);
    }

    internal static FilePayload CreatePhoto(string instructions, int width)
    {
        var xmp = $"""
            <x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
            <rdf:Description xmlns:photoshop="http://ns.adobe.com/photoshop/1.0/"
              photoshop:Instructions="{WebUtility.HtmlEncode(instructions)}"/></rdf:RDF></x:xmpmeta>
            """;
        using var black = NetVips.Image.Black(width, 480, bands: 3);
        using var tagged = black.Mutate(image =>
            image.Set(NetVips.GValue.BlobType, "xmp-data", Encoding.UTF8.GetBytes(xmp))
        );
        return new()
        {
            Name = "agency.jpg",
            MimeType = "image/jpeg",
            Buffer = tagged.JpegsaveBuffer(),
        };
    }
}
