using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.Playwright;
using NetVips;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>HEIC photos in the newsroom, and animations on the readers' pages.</summary>
public sealed class PictureFormatTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData("phone.heic", 128, "Red over blue", "Eick")]
    [InlineData("two-p3.heic", 64, null, null)]
    public async Task A_HEIC_photo_arrives_upright_in_its_colours_without_a_location(
        string name,
        int height,
        string? caption,
        string? credit
    )
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, path: "/newsroom/media");
        var response = await tab.Page.RunAndWaitForResponseAsync(
            () => tab.Page.Locator("[type=file]").SetInputFilesAsync(GetPath(name)),
            "**/newsroom/api/media?name=*"
        );

        Assert.True(response.Ok, await response.TextAsync());
        var stored = JsonNode.Parse(await response.TextAsync())!;
        Assert.Equal((caption, credit), ((string?)stored["caption"], (string?)stored["credit"]));
        using var master = Image.NewFromBuffer(
            await browser.Site.Operator.GetByteArrayAsync($"/api/backup/pictures/{stored["id"]}")
        );
        Assert.Equal((64, height), (master.Width, master.Height));
        Assert.Equal([216.0, 69, 55], master.Getpoint(8, 8), (one, other) => Math.Abs(one - other) <= 4);
        Assert.False(master.Contains("exif-data") || master.Contains("xmp-data"));
    }

    [Fact]
    public async Task A_browser_that_falsifies_its_canvas_gets_the_advice_to_export_a_JPEG()
    {
        const string Falsify =
            "OffscreenCanvasRenderingContext2D.prototype.getImageData = (x, y, w, h) => new ImageData(w, h);";
        await using var tab = await NewsroomPage.OpenAsync(browser, path: "/newsroom/media");
        await tab.Page.Context.RouteAsync("**/heic-worker.js*", async route =>
        {
            var script = await route.FetchAsync();
            await route.FulfillAsync(new() { Response = script, Body = Falsify + await script.TextAsync() });
        });

        await tab.Page.Locator("[type=file]").SetInputFilesAsync(GetPath("phone.heic"));

        await Expect(tab.Page.Locator("#uploads")).ToContainTextAsync("JPEG");
    }

    [Fact]
    public async Task A_HEIC_photo_can_be_a_portrait_or_a_logo()
    {
        await new TestStory(browser.Site).PostAsync(new { bylines = (string[])["Guest Writer"] });
        await browser.Site.SettleAsync();
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/authors/guest-writer");
        await tab.Page.Locator("[type=file]").SetInputFilesAsync(GetPath("phone.heic"));
        var response = await tab.Page.RunAndWaitForResponseAsync(
            () => tab.Page.Locator(".terms-photo button").ClickAsync(),
            one => one.Request.Method == "POST"
        );
        Assert.InRange(response.Status, 302, 303);

        await using var settings = await NewsroomPage.OpenAsync(browser, tab.Person, "/newsroom/settings");
        var logo = await settings.Page.RunAndWaitForResponseAsync(
            () => settings.Page.Locator("[type=file]").First.SetInputFilesAsync(GetPath("phone.heic")),
            "**/settings/pictures"
        );
        Assert.True(logo.Ok);
    }

    [Fact]
    public async Task The_library_the_editor_and_the_picker_name_what_an_upload_lost()
    {
        await using var tab = await NewsroomPage.OpenAsync(browser, path: "/newsroom/media", width: 390);
        await tab.Page.Locator("[type=file]").SetInputFilesAsync([GetPath("animated.png"), GetPath("two-p3.heic")]);
        await Expect(tab.Page.Locator("#uploads .notice")).ToContainTextAsync(["get a still", "several pictures"]);
        await tab.CheckAsync("media-omissions");

        await using var editor = await TextEditorPage.OpenAsync(browser);
        await editor.ChoosePicturesAsync("Pictures{Enter}Two{Tab}{Enter}", GetPath("two-p3.heic"));
        await Expect(editor.Page.GetByText("two-p3.heic: The file has several pictures")).ToBeVisibleAsync();
        await editor.Tab.CheckAsync("text-omissions");

        await using var other = await TextEditorPage.OpenAsync(browser);
        await other.Page.GetByRole(AriaRole.Button, new() { Name = "From the library" }).ClickAndWaitAsync();
        await other.Page.Locator(".library-picker [type=file]").SetInputFilesAsync(GetPath("animated.png"));
        await Expect(other.Page.Locator(".library-picker .notice")).ToContainTextAsync("get a still");
        await other.Tab.CheckAsync("picker-omissions");
    }

    [Theory]
    [InlineData(390)]
    [InlineData(1280)]
    public async Task Each_animation_can_be_paused_by_keyboard_without_scripts(int width)
    {
        var path = await PublishAnimationsAsync();
        var page = await browser.OpenAsync(path, width, javaScript: false);
        var boxes = await page.GetByLabel("Pause animation").AllAsync();
        var moving = boxes.Count;
        Assert.Equal(5, moving);
        foreach (var box in boxes)
        {
            await box.PressAsync("Space");
            moving--;
            await Expect(page.Locator("[srcset$='animation.webp'] ~ img:visible")).ToHaveCountAsync(moving);
            await Expect(page.Locator(".animation img:visible")).ToHaveCountAsync(5);
        }

        const string IsMoving = "document.querySelector('.leading img').currentSrc.endsWith('animation.webp')";
        page = await browser.OpenAsync(path, width);
        Assert.True(await page.EvaluateAsync<bool>(IsMoving));
        await page.AssertAccessibleAsync("animations");
        await page.Locator(".leading > a").ClickAsync();
        await page.Locator(".leading .pause").ClickAsync();
        await page.AssertAppearanceAsync("animations-enlarged");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        await page.ReloadAsync();
        Assert.False(await page.EvaluateAsync<bool>(IsMoving));
        await Expect(page.Locator(".pause:visible")).ToHaveCountAsync(0);
    }

    private async Task<string> PublishAnimationsAsync()
    {
        var ids = new List<string>();
        for (var width = 400; width < 403; width++)
        {
            using var file = new ByteArrayContent(SamplePictures.AnimatedGif(width));
            using var response = await browser.Site.Operator.PostAsync("/api/media", file);
            ids.Add((string)JsonNode.Parse(await response.Content.ReadAsStringAsync())!["id"]!);
        }
        var image = $"<img src=\"/media/{ids[2]}\" alt=\"A map\">";
        var story = new TestStory(browser.Site);
        await story.PostAsync(
            new
            {
                pictures = ids.Take(2)
                    .Select(id => new
                    {
                        mediaId = id,
                        alt = "A chart",
                        caption = "The tides",
                    }),
                body = $"{story.Body}<p><a href=\"/about\">{image}</a></p><figure>{image}{image}</figure>",
            }
        );
        await browser.Site.SettleAsync();
        return await browser.Site.WaitForPathAsync(story.Id);
    }

    private static string GetPath(string name) => Path.Combine(TestEnvironment.Root, "tests/Unit/Pictures/Files", name);
}
