using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Recordings;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Video and audio, from a file that is dropped on the text to a reader on a mirror.</summary>
public sealed class RecordingJourneyTests
{
    private const string DropFile = """
        (target, [name, content]) => {
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File([Uint8Array.from(atob(content), sign => sign.charCodeAt(0))], name));
          const { right, top } = target.getBoundingClientRect();
          target.dispatchEvent(new DragEvent('drop', {
            bubbles: true, cancelable: true, clientX: right - 9, clientY: top + 9, dataTransfer }));
        }
        """;

    private const string Play = """
        async player => {
          await player.play();
          await new Promise(resolve => player.addEventListener('ended', resolve));
          return `${player.videoWidth}x${player.videoHeight} ${player.webkitAudioDecodedByteCount > 0}`;
        }
        """;

    [Fact]
    public async Task A_dropped_phone_video_plays_with_its_subtitles_on_a_mirror_while_the_main_domain_is_blocked()
    {
        var film = await TestFfmpeg.MakeAsync("phone.mov", $"{TestFfmpeg.Film("540x960")} -c:v prores -c:a pcm_s16le");
        var voice = await TestFfmpeg.MakeAsync("voice.wav", TestFfmpeg.Tone);
        await using var browser = new BrowserFixture { Site = TestFfmpeg.CreateSite() };
        await browser.InitializeAsync();
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Harbour</p><p>Last</p>", "Last");

        await DropAsync(editor.Page.Locator(".text-body > p").First, "phone.mov", film);
        await editor.TypeAsync(" words");
        var block = editor.Page.Locator(".text-recording").First;
        await block.GetByLabel("Caption").FillAsync("At the <quay>");
        await block.GetByLabel("Credit").FillAsync("Ann");
        await block.GetByLabel("Language of the subtitles").FillAsync("fa");
        await DropAsync(block, "fa.srt", Encoding.Unicode.GetBytes("\ufeff1\n00:00:00,000 --> 00:00:01,000\nسلام\n"));
        await Expect(block.Locator(".text-tracks")).ToContainTextAsync("سلام");
        await DropAsync(editor.Page.Locator(".text-body > p").Last, "voice.wav", voice);
        await Expect(editor.Page.Locator(".text-recording audio")).ToBeVisibleAsync();
        await Expect(block.Locator("video[poster]")).ToBeVisibleAsync();
        Assert.Matches(@"Harbour\swords", await editor.ReadBodyAsync());
        await editor.Page.ReloadAsync();
        await Expect(block.GetByLabel("Caption")).ToHaveValueAsync("At the <quay>");
        await editor.Tab.CheckAsync("text-recordings");
        await editor.Page.SetViewportSizeAsync(390, 1_400);
        await editor.Tab.CheckAsync("text-recordings-phone");
        var id = (string)(await editor.PublishAsync())["articleId"]!;
        await browser.Site.ExpectAsync("the light copy", async () =>
            (await browser.Site.GetArticlePageAsync(id))?.Contains("light.mp4", StringComparison.Ordinal) == true
        );

        await ReadOnMirrorAsync(browser);
    }

    [Fact]
    public async Task An_editor_approves_embedded_subtitles_and_another_sound_track()
    {
        var inputs = $"{TestFfmpeg.Film()} {TestFfmpeg.Cues("سلام")} -map 0 -map 1 -map 1 -map 2";
        var film = await TestFfmpeg.MakeAsync(
            "two.mkv",
            $"{inputs} -metadata:s:2 language=fas -metadata:s:3 language=fas"
        );
        await using var browser = new BrowserFixture { Site = TestFfmpeg.CreateSite() };
        await browser.InitializeAsync();
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Harbour</p>", "Harbour");
        var page = editor.Page;

        await DropAsync(page.Locator(".text-body > p"), "two.mkv", film);
        await Expect(page.Locator(".omissions")).ToContainTextAsync("A further sound track is left out");
        await page.GetByText("Add subtitles from the file: 1 (fa)").ClickAsync();
        await Expect(page.Locator(".text-tracks")).ToContainTextAsync("سلام");
        await editor.Tab.CheckAsync("text-embedded-subtitles");
        var mediaId = (await page.Locator("video").GetAttributeAsync("src"))!.Split('/')[2];
        var id = (string)(await editor.PublishAsync())["articleId"]!;

        await page.GotoAsync(new Uri(browser.Site.Address, "/newsroom/media/" + mediaId).AbsoluteUri);
        await page.GetByLabel("Track 1").UncheckAsync();
        await page.GetByLabel("Track 2 (fa)").CheckAsync();
        await editor.Tab.CheckAsync("media-original");
        await page.SetViewportSizeAsync(390, 1_800);
        await editor.Tab.CheckAsync("media-original-phone");
        await page.Locator("form[action$=reconversion] button").ClickAndWaitAsync();

        var item = await new TestRecording(browser.Site, mediaId, "").WaitForConversionAsync();
        Assert.Equal(("false", "true"), (item["source.sounds.0.isPublished"], item["source.sounds.1.isPublished"]));
        Assert.Matches("(?s)web-1.mp4.*srclang=\"fa\"", await browser.Site.GetArticlePageAsync(id));
    }

    [Fact]
    public async Task The_checklist_names_a_recording_that_is_not_ready_and_the_block_says_why()
    {
        var file = await TestFfmpeg.MakeAsync("half.mxf", $"{TestFfmpeg.Film()} -ar 48000");
        await using var browser = new BrowserFixture { Site = TestFfmpeg.CreateSite() };
        await browser.InitializeAsync();
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Harbour</p>", "Harbour");

        await DropAsync(editor.Page.Locator(".text-body > p"), "half.mxf", file[..(file.Length / 3)]);

        await Expect(editor.Page.Locator(".text-recording")).ToContainTextAsync("incomplete or damaged");
        await editor.Tab.CheckAsync("text-recording-failed");
        await editor.ReadSavedAsync();
        await editor.Page.Locator("#open-publish").ClickAndWaitAsync();
        await Expect(editor.Page.GetByText("“half.mxf” is not ready.")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_credit_that_is_being_typed_survives_a_colleagues_move_of_its_block()
    {
        await using var browser = new BrowserFixture();
        await browser.InitializeAsync();
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Harbour</p><p>Last</p>", "Harbour");
        await DropAsync(editor.Page.Locator(".text-body > p").First, "clip.mp4", TestRecording.ReadSample("phone.mp4"));
        await editor.Page.Locator(".text-recording").WaitForAsync();
        await editor.ReadSavedAsync();
        await using var colleague = await NewsroomPage.OpenAsync(browser, editor.Tab.Person, editor.Page.Url);
        await colleague.Page.Locator(".text-recording").WaitForAsync();
        await colleague.Page.Context.SetOfflineAsync(true);
        await colleague.Page.GetByLabel("Move down").ClickAsync();
        await editor.Page.Locator(".text-recording").GetByLabel("Credit").FillAsync("Ann");
        await editor.ReadSavedAsync();

        await colleague.Page.Context.SetOfflineAsync(false);
        await Expect(editor.Page.Locator(".text-body > p:has-text('Last') + .text-recording")).ToBeVisibleAsync();
        await editor.TypeAsync(" and Bo");

        await Expect(colleague.Page.Locator(".text-recording").GetByLabel("Credit")).ToHaveValueAsync("Ann and Bo");
    }

    private static async Task ReadOnMirrorAsync(BrowserFixture browser)
    {
        var mirror = browser.Site.Mirror;
        var blocked = new ConcurrentQueue<string>();
        var context = await browser.CreateContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
            }
        );
        await context.RouteAsync(
            url => new Uri(url).Host != mirror.Host,
            route =>
            {
                blocked.Enqueue(route.Request.Url);
                return route.AbortAsync();
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync(mirror.AbsoluteUri);
        var results = await page.GotoAsync($"{mirror}search?q=harbour");
        Assert.Equal(200, results!.Status);
        await page.Locator("main")
            .GetByRole(AriaRole.Link, new() { NameRegex = new Regex("^Ferry") })
            .ClickAndWaitAsync();

        var video = page.Locator(".body > p + .film video");
        await Expect(page.Locator(".film figcaption")).ToContainTextAsync("At the <quay> Ann");
        await Expect(page.Locator(".body > p")).ToHaveTextAsync(["Harbour words", "Last"]);
        Assert.True(await page.Locator(".film img").EvaluateAsync<bool>("img => img.decode().then(() => true)"));
        var box = (await video.BoundingBoxAsync())!;
        Assert.InRange(box.Height, 1.5 * box.Width, 844);
        await video.EvaluateAsync("video => { video.textTracks[0].mode = 'showing'; }");
        Assert.Equal("540x960 true", await video.EvaluateAsync<string>(Play).WaitAsync(TestSite.DefaultTimeout));
        await page.WaitForFunctionAsync("() => document.querySelector('video').textTracks[0].cues[0]?.text === 'سلام'");
        Assert.EndsWith(
            "true",
            await page.Locator("audio").EvaluateAsync<string>(Play).WaitAsync(TestSite.DefaultTimeout)
        );

        await page.Locator(".share summary").ClickAsync();
        await Expect(page.Locator(".share #address")).ToHaveValueAsync(page.Url);
        Assert.Contains(mirror.Host, await page.Locator(".share li a").First.GetAttributeAsync("href"));
        await page.AssertAccessibleAsync("article-recordings");
        await page.Locator("[data-share-mirror]").UncheckAsync();
        var canonical = await page.Locator("[rel=canonical]").GetAttributeAsync("href");
        Assert.StartsWith(browser.Site.Address.AbsoluteUri, canonical);
        await Expect(page.Locator(".share #address")).ToHaveValueAsync(canonical!);
        Assert.Empty(blocked);
    }

    private static async Task DropAsync(ILocator target, string name, byte[] content)
    {
        await target.ScrollIntoViewIfNeededAsync();
        await target.EvaluateAsync(DropFile, new[] { name, Convert.ToBase64String(content) });
    }
}
