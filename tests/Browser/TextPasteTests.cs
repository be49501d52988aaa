using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Pasting from word processors and other pages into the text editor.</summary>
public sealed class TextPasteTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Cleaner = "**/newsroom/api/clean";

    private const string FromWord = """
        <html xmlns:o="urn:schemas-microsoft-com:office:office"><head><style>p.MsoNormal { margin: 0 }</style></head>
        <body><p class=MsoNormal><b>Fares</b> rise<span class=msoDel><del cite="mailto:Mara"> secretly</del></span>.</p>
        <p class=MsoListParagraphCxSpFirst style='mso-list:l0 level1 lfo1'><![if !supportLists]><span
        style='font-family:Symbol'><span style='mso-list:Ignore'>·<span>&nbsp;</span></span></span><![endif]>Cars</p>
        <p class=MsoListParagraphCxSpLast style='mso-list:l0 level1 lfo1'><![if !supportLists]><span
        style='font-family:Symbol'><span style='mso-list:Ignore'>·<span>&nbsp;</span></span></span><![endif]>Bikes</p>
        </body></html>
        """;

    private const string FromGoogleDocs = """
        <meta charset="utf-8"><b style="font-weight:normal;" id="docs-internal-guid-1"><p><span
        style="font-weight:700;font-style:normal">Bold</span><span style="font-weight:400"> and </span><span
        style="font-weight:400;font-style:italic">slanted</span></p><ol><li><p><span>One</span></p></li></ol></b>
        """;

    private const string CleanGoogleDocs = "<p><strong>Bold</strong> and <em>slanted</em></p><ol><li>One</li></ol>";

    [Fact]
    public async Task A_paste_from_Word_or_Google_Docs_keeps_lists_and_emphasis_and_says_what_it_left_out()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser);
        await editor.TypeAsync("Pasted{Enter}{Enter}");
        await editor.PasteAsync(FromWord, "Fares rise.");
        await Expect(editor.Page.Locator("#toast")).ToContainTextAsync("tracked");
        await editor.TypeAsync("{Control+Enter}");
        await editor.PasteAsync(FromGoogleDocs, "Bold and slanted");

        var page = await editor.OpenPublishedAsync();
        Assert.Equal(
            "<p><strong>Fares</strong> rise.</p><ul><li>Cars</li><li>Bikes</li></ul>" + CleanGoogleDocs,
            (await page.Locator(".story > .body").InnerHTMLAsync()).Replace("\n", "")
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_paste_is_kept_when_the_cleaner_fails_or_never_answers(bool fails)
    {
        await using var editor = await TextEditorPage.OpenAsync(browser);
        await editor.Page.RouteAsync(Cleaner, route => fails ? route.AbortAsync() : Task.CompletedTask);
        await editor.TypeAsync("Pasted{Enter}{Enter}");
        await editor.PasteAsync(FromGoogleDocs + "<p><del>Struck</del></p>", "Bold and slanted");
        await editor.TypeAsync("Next");

        Assert.Equal(CleanGoogleDocs + "<p>Next</p>", await editor.ReadBodyAsync());
        await Expect(editor.Page.Locator("#toast")).ToContainTextAsync("could not clean up the text");
    }

    [Fact]
    public async Task Cutting_and_pasting_within_the_editor_loses_nothing_and_needs_no_server()
    {
        var body =
            "<h3 lang=\"de\">Titel</h3><p><a href=\"https://example.org/\">A <em>link</em></a></p>"
            + "<table><caption>Fares</caption><thead><tr><th colspan=\"2\">h</th></tr></thead>"
            + "<tbody><tr><td>a</td><td>b</td></tr></tbody></table>"
            + "<figure><img src=\"https://pictures.invalid/a.jpg\" alt=\"\"><figcaption>Cap</figcaption></figure>";
        await using var editor = await TextEditorPage.OpenAsync(browser, body, "Titel");
        var requests = 0;
        await editor.Page.RouteAsync(Cleaner, route => Interlocked.Increment(ref requests));
        await editor.TypeAsync("{Control+a}{Control+x}");
        Assert.Equal("", await editor.ReadBodyAsync());

        await editor.TypeAsync("{Control+v}");
        Assert.Equal(body, await editor.ReadBodyAsync());
        Assert.Equal(0, requests);
    }
}
