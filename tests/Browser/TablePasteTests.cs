using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A pasted table keeps its meaning, in an article and in a post of a live blog.</summary>
public sealed class TablePasteTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    // The browser's layout is the judge, because it is what readers see. A row of spans alone would have no height.
    private const string ListPlaces = """
        table => {
          for (const row of table.rows) row.style.height = '3rem';
          const cells = [...table.querySelectorAll('td, th')]
            .map(cell => ({ text: cell.textContent.trim(), box: cell.getBoundingClientRect() }))
            .filter(cell => cell.text);
          const list = ({ box }, start, end) => cells
            .filter(other => Math.min(box[end], other.box[end]) - Math.max(box[start], other.box[start]) > 3)
            .map(other => other.text).join(' ');
          return cells.map(cell => `${cell.text}: ${list(cell, 'left', 'right')}; ${list(cell, 'top', 'bottom')}`);
        }
        """;

    private const string Results =
        "<table><thead><tr><th rowspan=\"2\">Ward</th><th colspan=\"2\">Votes</th><th rowspan=\"2\">Turnout</th></tr>"
        + "<tr><th>Harker</th><th>Quist</th></tr></thead>"
        + "<tbody><tr><td>Northgate</td><td>1204</td><td>987</td><td>61%</td></tr>"
        + "<tr><td rowspan=\"2\">Old Town</td><td>640</td><td>1311</td><td rowspan=\"2\">58%</td></tr>"
        + "<tr><td>702</td><td>655</td></tr>"
        + "<tr><td>Riverside</td><td colspan=\"2\">Count postponed</td><td>n/a</td></tr></tbody></table>";

    private const string Markdown = "| Ward | Votes |\n|:-|--:|\n| Quay | 12 |";
    private const string Quay =
        "<table><thead><tr><th>Ward</th><th>Votes</th></tr></thead>"
        + "<tbody><tr><td>Quay</td><td>12</td></tr></tbody></table>";

    private const string Nested = $"<table><tr><td>North</td><td>{Quay}</td></tr></table>";

    [Theory]
    [InlineData(0, 40, true)]
    [InlineData(100, 10, false)]
    public async Task Each_cell_of_a_random_table_stays_under_its_headings(int firstSeed, int count, bool isServerUp)
    {
        var seeds = Enumerable.Range(firstSeed, count).ToList();
        var body = string.Concat(seeds.Select(seed => $"<p>Seed {seed}.</p>"));
        await using var editor = await TextEditorPage.OpenAsync(browser, body, "Seed");
        if (!isServerUp)
            await editor.Page.RouteAsync("**/newsroom/api/clean", route => route.AbortAsync());
        foreach (var (index, seed) in seeds.Index())
        {
            await editor.MoveAfterAsync($"Seed {seed}.");
            await editor.PasteAsync(new RandomTable(seed).Html, "");
            await Expect(editor.Page.Locator(".text-body table")).ToHaveCountAsync(index + 1);
        }

        await AssertPlacesAsync(seeds, editor.Page.Locator(".text-body table"));
        await AssertPlacesAsync(seeds, (await editor.OpenPublishedAsync()).Locator(".body table"));
    }

    [Fact]
    public async Task Tables_from_LibreOffice_keep_their_merged_cells_and_both_heading_rows()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>Calc</p><p>Writer</p>", "Calc");
        await editor.PasteAsync(ReadClipboard("calc"), "");
        await editor.ReadSavedAsync();
        await editor.MoveAfterAsync("Writer");
        await editor.PasteAsync(ReadClipboard("writer"), "");

        Assert.Equal(
            $"<p>Calc</p>{Results}<p>WriterResults by ward</p>{Results}<p>Source: the returning officer.</p>",
            await editor.ReadBodyAsync()
        );
        await Expect(editor.Page.Locator("#toast")).ToBeEmptyAsync();
        await editor.Tab.CheckAsync("text-merged-cells");
        var page = await editor.OpenPublishedAsync();
        await page.SetViewportSizeAsync(390, 844);
        await page.AssertAppearanceAsync("article-merged-cells");
        var feed = JsonNode.Parse(await browser.Site.Reader.GetStringAsync("/feed.json"))!;
        Assert.Contains(feed["items"]!.AsArray(), item => $"{item!["content_html"]}".Contains(Results));
    }

    [Theory]
    [InlineData("", Markdown, Quay)]
    [InlineData("", "Ward | Votes\r\n-- | --\r\nQuay | 12\r\n", Quay)]
    [InlineData("<div><div>| Ward | Votes |</div><div>|:-|--:|</div><div>| Quay | 12 |</div></div>", Markdown, Quay)]
    [InlineData("", "Home | Away\n- | 2\nQuay | 12", "<p>xHome | Away</p><p>- | 2</p>")]
    [InlineData(
        "<table><tr><td><td colspan=2>Votes<tr><td>Ward<td>A<td>B<tr><td>Quay<td>1<td>2",
        "",
        "B</th></tr></thead>"
    )]
    [InlineData(
        "<table><tr><td rowspan=2>Ward<td colspan=2>Votes<tr><td>2019<td>2023<tr><td>Quay<td>1<td>2",
        "",
        "2023</th>"
    )]
    [InlineData("<table><tr><td colspan=2>Name<tr><td>Dana<td>Harker<tr><td>Joel<td>Quist", "", "<tbody><tr><td>Dana")]
    [InlineData("<table><tr><td rowspan=2>North<td>Postponed<tr><td>12<tr><td>Quay<td>9", "", "<table><tbody>")]
    public async Task Markdown_becomes_a_table_and_only_rows_that_name_columns_become_headings(
        string html,
        string text,
        string expected
    )
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>x</p>", "x");
        await editor.PasteAsync(html, text);
        Assert.Contains(expected, await editor.ReadBodyAsync());
    }

    [Fact]
    public async Task The_editor_says_what_a_pasted_table_loses()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, "<p>One.</p><p>Two.</p><p>Three.</p>", "One.");
        var toast = editor.Page.Locator("#toast");
        await editor.PasteAsync(Nested, "");
        await Expect(toast).ToContainTextAsync("cannot contain another table");
        await editor.MoveAfterAsync("Two.");
        await editor.PasteAsync("<table><tr><td>Harker<tr><td>Quist</table>", "");
        await Expect(toast).ToContainTextAsync("one column");
        await editor.MoveAfterAsync("Three.");
        await editor.PasteAsync(ReadClipboard("calc-hidden"), "");
        await Expect(toast).ToContainTextAsync("do not line up");
        await editor.MoveAfterAsync("One.");
        await editor.PasteAsync("<table><tr><td>Ward<td>Votes<tr style='display: none'><td>Quay<td>12</table>", "");
        await Expect(toast).ToContainTextAsync("hidden in the source");
        await editor.Page.Locator(".text-page h1").ClickAsync();
        await editor.PasteAsync(Quay, "Ward\tVotes\nQuay\t12");
        await Expect(toast).ToContainTextAsync("pasted as text");
    }

    [Fact]
    public async Task A_paste_into_a_table_fills_its_cells_or_follows_it_and_is_never_cut_to_the_selection()
    {
        await using var editor = await TextEditorPage.OpenAsync(browser, Quay, "Ward");
        await editor.TypeAsync("{Shift+ArrowRight}");
        await Expect(editor.Page.Locator(".selectedCell")).ToHaveCountAsync(2);
        await editor.PasteAsync(ReadClipboard("calc"), "");
        await editor.MoveAfterAsync("Northgate");
        await editor.PasteAsync("<p>Earlier</p>" + Quay, "");
        await editor.ReadSavedAsync();

        var page = await editor.OpenPublishedAsync();
        var tables = page.Locator(".body table");
        await Expect(tables).ToHaveCountAsync(2);
        Assert.Contains(
            "1204: Votes Harker 1204 640 702 Count postponed; Northgate 1204 987 61%",
            await tables.First.EvaluateAsync<string[]>(ListPlaces)
        );
    }

    [Fact]
    public async Task A_random_table_that_is_pasted_into_another_loses_no_cell()
    {
        var seeds = Enumerable.Range(300, 20).ToList();
        var tables = seeds.Select(seed => $"<table><tr><td>a<td>b<tr><td>c<td>Seed {seed}.</table><p>Next</p>");
        await using var editor = await TextEditorPage.OpenAsync(browser, string.Concat(tables), "Next");
        foreach (var seed in seeds)
        {
            var source = new RandomTable(seed);
            await editor.MoveAfterAsync($"Seed {seed}.");
            var cells = editor.Page.Locator(".text-body :is(td, th)", new() { HasTextRegex = new("\\w") });
            var before = await cells.CountAsync();
            await editor.PasteAsync(source.Html, "");
            // The first cell may take the place of the one with the cursor.
            await Poll.UntilAsync($"the cells of seed {seed}", async () =>
                await cells.CountAsync() >= before + source.ListPlaces().Count() - 1
            );
        }
    }

    [Fact]
    public async Task A_post_of_a_live_blog_keeps_pasted_tables_on_the_page()
    {
        var blog = new TestStory(browser.Site);
        await blog.PostAsync(new { kind = "Live" });
        var person = await NewsroomClient.CreateAsync(browser.Site);
        await using var tab = await NewsroomPage.OpenAsync(browser, person, $"/newsroom/live/{blog.Id}", 390, true);
        var editor = new TextEditorPage(browser.Site, tab);
        var composer = tab.Page.Locator("#composer");
        var seeds = Enumerable.Range(200, 10).ToList();
        (string Html, string Text)[] pastes =
        [
            .. seeds.Select(seed => (new RandomTable(seed).Html, "")),
            ("", Markdown),
            (ReadClipboard("calc"), ""),
        ];
        foreach (var (index, (html, text)) in pastes.Index())
        {
            await composer.GetByRole(AriaRole.Textbox).Last.FocusAsync();
            await editor.PasteAsync(html, text);
            await Expect(composer.Locator("table")).ToBeVisibleAsync();
            await editor.TypeAsync("{Control+Enter}");
            await Expect(tab.Page.Locator("#posts table")).ToHaveCountAsync(index + 1);
        }

        await editor.PasteAsync(Nested, "");
        await Expect(composer.GetByRole(AriaRole.Alert)).ToContainTextAsync("cannot contain another table");
        await tab.CheckAsync("live-table");
        await composer.GetByRole(AriaRole.Button, new() { Name = "Delete table" }).TapAsync();
        await Expect(composer.Locator("[data-body]")).ToHaveTextAsync("North");

        var posts = await blog.SendAsync("GET /posts");
        Assert.Equal((Results, Quay), (posts["posts.0.body"], posts["posts.1.body"]));
        await blog.WaitForPageAsync("Northgate");
        await tab.Page.GotoAsync(await browser.Site.WaitForPathAsync(blog.Id));
        await tab.Page.AssertAppearanceAsync("live-blog-merged-cells");
        seeds.Reverse();
        await AssertPlacesAsync(seeds, tab.Page.Locator("main table", new() { HasText = "Heada" }));
    }

    private static string ReadClipboard(string name) =>
        File.ReadAllText(Path.Combine(TestEnvironment.Root, $"tests/Browser/Clipboards/libreoffice-{name}.html"));

    private static async Task AssertPlacesAsync(List<int> seeds, ILocator tables)
    {
        await Expect(tables).ToHaveCountAsync(seeds.Count);
        foreach (var (index, seed) in seeds.Index())
        {
            var source = new RandomTable(seed);
            var places = await tables.Nth(index).EvaluateAsync<string[]>(ListPlaces);
            Assert.True(
                source.ListPlaces().SequenceEqual(places),
                $"Seed {seed}: {source.Html}\nbecame {await tables.Nth(index).InnerHTMLAsync()}"
            );
        }
    }
}
