using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Everyday typing and pasting. The cases of a test share one editor, which is slow to open.</summary>
public sealed class EverydayWritingTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Wrapped =
        "The council has put off its vote on the new harbour wall until the spring\n"
        + "session, because the engineers want to see how the old one stands up to\nthe winter.";
    private const string Lines =
        "The council has put off its vote on the harbour wall until the spring.\n"
        + "The engineers want to see how the old one stands up to a hard winter.";
    private const string Results =
        "Harbour Rovers 2 (Lind 14, Velde 78), Brannick Town 1 (Oster 55 pen)\n"
        + "Lowmere Athletic 0, Selm Wanderers 3 (Halder 8, Halder 41, Quay 90)";

    private const string WordNotes = """
        <p class=MsoNormal>Fares rise.<a style='mso-footnote-id:ftn1' href="#_ftn1" name="_ftnref1" title=""><span
        class=MsoFootnoteReference><![if !supportFootnotes]>[1]<![endif]></span></a></p>
        <div style='mso-element:footnote-list'><hr><div style='mso-element:footnote' id=ftn1><p class=MsoFootnoteText><a
        style='mso-footnote-id:ftn1' href="#_ftnref1" name="_ftn1"><span class=MsoFootnoteReference>[1]</span></a>
        By a tenth.</p></div></div>
        """;

    [Fact]
    public async Task Pasted_text_keeps_its_meaning_and_text_that_only_looks_alike_stays_as_it_is()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>x</p>", "x");
        (string Html, string Text, string Expected)[] cases =
        [
            (
                "",
                "## Fares\n\n**Up** by [a tenth](https://example.org/)",
                "<h2>Fares</h2><p><strong>Up</strong> by <a href=\"https://example.org/\">a tenth</a></p>"
            ),
            ("", "3. Cars\n4. Bikes", "<ol start=\"3\"><li>Cars</li><li>Bikes</li></ol>"),
            ("", "#1 on the list: 2 * 3 * 4 [sic] (really)", "<p>#1 on the list: 2 * 3 * 4 [sic] (really)</p>"),
            ("", Wrapped, $"<p>{Wrapped.Replace('\n', ' ')}</p>"),
            ("", Lines, $"<p>{Lines.Replace("\n", "</p><p>")}</p>"),
            ("", Results, $"<p>{Results.Replace("\n", "</p><p>")}</p>"),
            ("", "Roses are red\nviolets are blue", "<p>Roses are red</p><p>violets are blue</p>"),
            (
                "",
                "<iframe src=\"https://www.youtube.com/embed/abcdefghijk\"></iframe>",
                "<a href=\"https://www.youtube.com/embed/abcdefghijk\">▶"
            ),
            ("", "Use <iframe src=\"https://a.example/\"> with care", "<p>Use &lt;iframe"),
            ("<p>Ring <a href=\"tel:+441234\">us</a></p>", "Ring us", "<a href=\"tel:+441234\">us</a>"),
            (
                "<table><tr><td>Ward</td><td>Votes</td></tr><tr><td>Quay</td><td>12</td></tr></table>",
                "",
                "<thead><tr><th>Ward</th><th>Votes</th></tr></thead>"
            ),
            (
                "<table><tr><td>Mill</td><td>9</td></tr><tr><td>Quay</td><td>12</td></tr></table>",
                "",
                "<table><tbody><tr><td>Mill</td>"
            ),
            (
                "<table><tr><td>Ward<td>2025<td>2026<tr><td>Quay<td>12<td>9</table>",
                "",
                "<thead><tr><th>Ward</th><th>2025</th>"
            ),
            (
                "<table><tr><td>Lind<td>1987<td>2004<tr><td>Velde<td>2004<td>2012</table>",
                "",
                "<table><tbody><tr><td>Lind</td>"
            ),
            (WordNotes, "Fares rise.[1]", "\">1</a></sup></p><hr><ol><li>"),
        ];
        foreach (var (html, text, expected) in cases)
        {
            await ClearAsync(editor);
            await editor.PasteAsync(html, text);
            Assert.Contains(expected, await editor.ReadBodyAsync());
        }
    }

    [Fact]
    public async Task A_story_pasted_into_the_headline_goes_on_in_the_body_and_a_pasted_picture_is_uploaded()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser);
        await editor.PasteAsync("", "Harbour vote put off\n\n" + Wrapped);
        await editor.TypeAsync("{Enter}");
        var bytes = Convert.ToBase64String(await File.ReadAllBytesAsync(TextEditorPage.GetPicturePath("ferry.webp")));
        await editor.PasteAsync(
            $"<p>Before</p><p><img src=\"data:image/webp;base64,{bytes}\"></p><p>After</p>",
            "Before After"
        );

        Assert.Equal("Harbour vote put off", (string?)(await editor.ReadSavedAsync())["headline"]);
        Assert.Matches(
            "^<p>The council.*winter.</p><p>Before</p>.*<img src=\"[^\"]*/media/[0-9a-f]{32}.*After",
            await editor.ReadBodyAsync()
        );
    }

    [Fact]
    public async Task A_brief_of_three_paragraphs_is_no_headline()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser);

        await editor.PasteAsync("", "Road shut\n\nQuay Road is shut.\n\nUse Mill Lane.");

        Assert.Equal("<p>Quay Road is shut.</p><p>Use Mill Lane.</p>", await editor.ReadBodyAsync());
    }

    [Fact]
    public async Task A_Markdown_file_pasted_into_the_headline_keeps_its_formatting()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser);

        await editor.PasteAsync("", "# Harbour vote\n\nIt is **put off**.\n\n## Why");

        Assert.Equal("Harbour vote", (string?)(await editor.ReadSavedAsync())["headline"]);
        Assert.Equal("<p>It is <strong>put off</strong>.</p><h2>Why</h2>", await editor.ReadBodyAsync());
    }

    [Fact]
    public async Task Typed_links_lists_tables_and_signs_come_out_as_meant()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>x</p>", "x");
        (string Language, string Keys, string Expected)[] cases =
        [
            ("en", "https://example.org/Mill_(town) is", "Mill_(town)</a> is"),
            ("en", "(https://example.org/a). So", "/a</a>). So"),
            ("en", "https://example.org/b{Enter}Next", "/b</a></p><p>Next</p>"),
            ("en", "\"It's 'fine'\" -- a 12\" pipe--or 3--4", "“It’s ‘fine’” – a 12\" pipe—or 3–4"),
            ("en", "Run --help at https://a.example/it's--so ", "--help at <a href=\"https://a.example/it's--so\">"),
            ("en", "\"{Backspace}a", "<p>\"a</p>"),
            ("de", "\"Wie geht's, 'Ole'?\"", "„Wie geht’s, ‚Ole‘?“"),
            ("fr", "\"L'eau\"", "«\u202FL’eau\u202F»"),
            ("en", "1. One{Enter}{Enter}Aside{Enter}2. Two", "<ol start=\"2\"><li>Two</li></ol>"),
            ("de", "3. Mai", "<p>3. Mai</p>"),
            ("en", "/numbered{ArrowDown}{Enter}7{Enter}Seven", "<ol start=\"7\"><li>Seven</li></ol>"),
            (
                "en",
                "/table{Enter}" + string.Concat(Enumerable.Repeat("0{Tab}", 9)) + "City of York",
                "<td>0</td></tr><tr><td>City of York</td>"
            ),
        ];
        await editor.Page.ClickAsync("#toggle-panel");
        foreach (var (language, keys, expected) in cases)
        {
            await editor.Page.SelectOptionAsync("[name=language]", language);
            await ClearAsync(editor);
            await editor.TypeAsync(keys);
            Assert.Contains(expected, (await editor.ReadBodyAsync()).Replace("&quot;", "\""));
        }
    }

    [Fact]
    public async Task Words_are_replaced_one_by_one_or_everywhere_and_that_can_be_undone()
    {
        var article = new { headline = "Smyth wins", body = "<p><b>Smyth</b> and smyth.</p><p>Smyth</p>" };
        await using var editor = await TextEditorPage.OpenAsync(browser, article, touch: true);
        var page = editor.Page;
        await editor.TypeAsync("{Control+Shift+F}Smyth{Tab}$& Smith");
        await Expect(page.Locator("#find output")).ToHaveTextAsync("Found: 4");
        await page.GetByLabel("Match case").CheckAsync();
        await editor.Tab.CheckAsync("find");
        await page.GetByText("Replace all").ClickAndWaitAsync();
        await Expect(page.Locator("#find output")).ToHaveTextAsync("Replaced: 3");
        Assert.Equal(
            "<p><strong>$&amp; Smith</strong> and smyth.</p><p>$&amp; Smith</p>",
            await editor.ReadBodyAsync()
        );

        await editor.TypeAsync("{Escape}{Control+z}{Control+Shift+F}");
        await page.Locator("#find [name=next]").ClickAndWaitAsync();
        await page.Locator("#find [name=replace]").ClickAndWaitAsync();
        await Expect(page.Locator("#find output")).ToHaveTextAsync("Found: 2");
    }

    private static async Task ClearAsync(TextEditorPage editor)
    {
        await editor.ReadSavedAsync();
        var article = new
        {
            headline = "Ferry",
            body = "<p>x</p>",
            language = await editor.Page.InputValueAsync("[name=language]"),
        };
        await editor.Tab.Person.SendJsonAsync(
            HttpMethod.Put,
            editor.Page.Url.Replace("/drafts", "/api/drafts") + "/article",
            article
        );
        await editor.TypeAsync("{Control+s}");
        await Expect(editor.Page.Locator(".text-body")).ToHaveTextAsync("x");
        await editor.MoveAfterAsync("x");
        await editor.TypeAsync("{Backspace}");
    }
}
