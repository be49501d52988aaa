using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Writing in the newsroom's text editor, through to the readers' page.</summary>
public sealed class TextEditorTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Table = "<table><tbody><tr><td>a</td><td>b</td></tr></tbody></table>";

    [Fact]
    public async Task Every_kind_of_block_is_typed_without_a_mouse_and_reaches_readers()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser);
        await editor.TypeAsync(
            "Blocks{Enter}Lead{Enter}**b** *i* `c` ~~s~~ [l](example.org) two /foot{Enter}Second{Enter}{Enter}"
                + "## H{Enter}- u{Enter}{Tab}v{Enter}{Enter}{Enter}1. o{Enter}{Enter}> q{Enter}{Enter}"
                + "/table{Enter}{ArrowUp}Fares{Enter}A{Tab}B{Tab}C{Tab}1{Control+Enter}"
                + "/pull{Enter}Pull{Enter}{Enter}Who{Enter}{Enter}/box{Enter}Boxed{Enter}{Enter}"
                + "/details{Enter}Why{Enter}So{Enter}{Enter}/defin{Enter}T{Enter}D{Enter}{Enter}"
                + "/embed{Enter}vimeo.com/123{Enter}---```x<y{Control+Enter}End"
        );
        await editor.MoveAfterAsync("b");
        await editor.TypeAsync("{Control+Alt+f}First{Enter}");
        await editor.Tab.CheckAsync("text-blocks");

        var page = await editor.OpenPublishedAsync();
        await Expect(page.Locator("h1, .standfirst").First).ToHaveTextAsync("Blocks");
        (string Selector, string[] Texts)[] expected =
        [
            ("> p > :is(strong, em, code, s, a[href='https://example.org/'])", ["b", "i", "c", "s", "l"]),
            ("> h2, > ul ul li, > blockquote", ["H", "v", "q"]),
            ("table :is(caption, thead th, td.number)", ["Fares", "A", "B", "C", "1"]),
            ("aside > *", ["Pull", "Who", "Boxed"]),
            ("aside > blockquote:first-child", ["Pull"]),
            ("details > *, dl > *", ["Why", "So", "T", "D"]),
            (".embed b, > hr + pre", ["Vimeo", "x<y"]),
            ("sup a", ["1", "2"]),
            ("> ol li", ["o", "First ↩︎", "Second ↩︎"]),
        ];
        foreach (var (selector, texts) in expected)
            Assert.Equal(texts, await page.Locator(".story > .body").Locator(selector).AllTextContentsAsync());
        await page.Locator(".body sup a").Last.ClickAndWaitAsync();
        await Expect(page.Locator("li:has(> :target)")).ToContainTextAsync("Second");
        await page.Locator("li:has(> :target) a[href]").ClickAndWaitAsync();
        await Expect(page.Locator("sup > :target")).ToHaveTextAsync("2");

        // The stored notes are footnotes again, so a new one takes its place among them.
        var stored = await page.Locator(".story").GetAttributeAsync("data-id");
        var body = (await TextRoundTripTests.ReadAsync(browser.Site, stored!))["article"]!["body"]!.ToString();
        await using var again = await TextEditorPage.OpenAsync(browser, body, " t");
        await again.TypeAsync("{Control+Alt+f}Between");
        Assert.Matches("First.*Between.*Second", await again.ReadBodyAsync());
    }

    [Fact]
    public async Task The_toolbar_is_reached_by_keyboard_and_sets_inline_elements()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>UN</p><p>old</p><p>漢</p>", "UN");
        await editor.TypeAsync("{Shift+Home}{Tab}");
        await Expect(editor.Focused).ToHaveAccessibleNameAsync("Bold");
        await editor.TypeAsync("{Enter}{Tab}{ArrowLeft}{Enter}");
        await editor.Tab.CheckAsync("text-toolbar");
        await editor.TypeAsync("{ArrowUp}{ArrowUp}{ArrowUp}{Enter}United Nations{Enter}");
        foreach (
            var (words, choice, keys) in new[] { ("old", "Deleted text", ""), ("漢", "Pronunciation", "kan{Enter}") }
        )
        {
            await editor.MoveAfterAsync(words);
            await editor.TypeAsync("{Shift+Home}{Alt+F10}{ArrowLeft}{Enter}");
            await editor.Page.GetByRole(AriaRole.Option, new() { Name = choice }).ClickAndWaitAsync();
            await editor.TypeAsync(keys);
        }

        var page = await editor.OpenPublishedAsync();
        Assert.Equal(
            [
                "<strong><abbr title=\"United Nations\">UN</abbr></strong>",
                "<del>old</del>",
                "<ruby>漢<rp>(</rp><rt>kan</rt><rp>)</rp></ruby>",
            ],
            await page.Locator(".body > p").EvaluateAllAsync<string[]>("all => all.map(p => p.innerHTML)")
        );
    }

    [Fact]
    public async Task The_link_field_lists_the_latest_articles_finds_one_and_rejects_a_script()
    {
        var path = await browser.Site.WaitForPathAsync(
            await browser.Site.PostArticleAsync(
                new
                {
                    headline = "Harbour dredged",
                    body = "Deep",
                    language = "en",
                }
            )
        );
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>here</p>", "here");
        await editor.TypeAsync("{Shift+Home}{Control+k}");
        await Expect(editor.Page.GetByRole(AriaRole.Option).First).ToHaveTextAsync("Harbour dredged");
        await editor.Tab.CheckAsync("text-link");
        await editor.TypeAsync("javascript:void(0){Enter}");
        await Expect(editor.Page.Locator(".text-field")).ToBeVisibleAsync();
        Assert.Equal("<p>here</p>", await editor.ReadBodyAsync());

        await editor.TypeAsync("{Control+a}dredged");
        await Expect(editor.Page.Locator(".text-field [aria-selected=true]")).ToHaveTextAsync("Harbour dredged");
        await editor.TypeAsync("{Enter}.");

        var page = await editor.OpenPublishedAsync();
        Assert.Equal($"<a href=\"{path}\">here</a>.", await page.Locator(".body > p").InnerHTMLAsync());
    }

    [Fact]
    public async Task Rows_and_columns_are_changed_by_keyboard_and_Tab_leaves_tables_and_lists()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, Table + "<ul><li>item</li></ul>", "b");
        await editor.TypeAsync("{Alt+F10}{Enter}{Alt+F10}{ArrowRight}{Enter}{Tab}c");
        await editor.MoveAfterAsync("a");
        await editor.TypeAsync("{Alt+F10}{ArrowLeft}{Enter}");
        await editor.Tab.CheckAsync("text-table");
        await editor.TypeAsync("{ArrowUp}{ArrowUp}{Enter}");
        Assert.StartsWith(
            "<table><tbody><tr><td>b</td><td>c</td></tr><tr><td></td><td></td></tr></tbody></table>",
            await editor.ReadBodyAsync()
        );

        foreach (var (words, key) in new[] { ("c", "{Tab}"), ("c", "{Shift+Tab}"), ("item", "{Tab}") })
        {
            await editor.MoveAfterAsync(words);
            for (var presses = 0; await editor.Page.Locator(".text-editor:focus-within").CountAsync() > 0; presses++)
            {
                Assert.True(presses < 6, $"{key} does not leave the editor from “{words}”.");
                await editor.TypeAsync(key);
            }
        }
    }

    [Fact]
    public async Task Selecting_all_and_deleting_stay_within_one_part_and_can_be_undone()
    {
        var article = new
        {
            headline = "Old",
            standfirst = "Stays",
            body = "<p>One</p>" + Table,
        };
        await using var editor = await TextEditorPage.OpenAsync(browser, article);
        await editor.Page.Locator(".text-headline").ClickAndWaitAsync();
        await editor.TypeAsync("{Control+a}New{Control+Shift+End}{Delete}{Delete}");
        await editor.MoveAfterAsync("One");
        await editor.TypeAsync("{Control+a}{Backspace}{Backspace}");
        var emptied = await editor.ReadSavedAsync();
        Assert.Equal(
            ("New", "Stays", null),
            ((string?)emptied["headline"], (string?)emptied["standfirst"], emptied["body"])
        );

        await editor.TypeAsync("{Control+z}");
        Assert.Equal(article.body, await editor.ReadBodyAsync());
    }

    [Fact]
    public async Task A_comment_marks_its_passage_and_is_neither_pasted_nor_published()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Doubt</p>", "Doubt");
        await editor.TypeAsync("{Shift+Home}{Control+Alt+m}");
        await editor.Page.Locator("textarea:focus").FillAsync("Source?");
        await editor.TypeAsync("{Control+Enter}");
        await Expect(editor.Page.Locator(".text-page span.comment[data-comment]")).ToHaveTextAsync("Doubt");
        await editor.MoveAfterAsync("Doubt");
        await editor.TypeAsync("{Shift+Home}{Control+c}{End}{Enter}{Control+v}");

        Assert.Equal("<p>Doubt</p><p>Doubt</p>", await editor.ReadBodyAsync());
        await Expect(editor.Page.Locator(".text-page span.comment")).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task On_a_phone_the_menu_stays_in_the_window_and_the_toolbar_away_from_the_selection()
    {
        var article = new
        {
            headline = "کشتی دوباره راه افتاد",
            language = "fa",
            body = "<p>از دوشنبه هر ساعت</p>",
        };
        await using var editor = await TextEditorPage.OpenAsync(browser, article, touch: true, language: "fa");
        await Expect(editor.Page.Locator(".text-page[lang=fa]")).ToHaveAttributeAsync("dir", "rtl");
        await editor.MoveAfterAsync("ساعت");
        await editor.TypeAsync("{Shift+Home}");
        var toolbar = editor.Page.GetByRole(AriaRole.Toolbar);
        await Expect(toolbar).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.InRange((await toolbar.BoundingBoxAsync())!.Y, 750, 844);
        await editor.Tab.CheckAsync("text-touch-toolbar");
        await toolbar.GetByLabel("پررنگ").TapAsync();
        await editor.TypeAsync("{End}" + string.Concat(Enumerable.Repeat("{Enter}", 12)));

        await editor.Page.Locator(".text-plus").TapAsync();
        await Expect(editor.Page.GetByRole(AriaRole.Listbox)).ToBeInViewportAsync(new() { Ratio = 1 });
        await editor.Tab.CheckAsync("text-touch-menu");
        await editor.Page.GetByRole(AriaRole.Option, new() { Name = "کادر" }).TapAsync();
        await editor.TypeAsync("بلیت");
        Assert.Equal(
            "<p><strong>از دوشنبه هر ساعت</strong></p><aside><p>بلیت</p></aside>",
            await editor.ReadBodyAsync()
        );
    }
}
