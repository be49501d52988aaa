using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Rendering.Charts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Text.Charts;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>A table's way through the cleaner and the chart's reader to the page.</summary>
public sealed class ChartTests
{
    private static readonly UiStrings English = UiStrings.FindOrEnglish("en");

    [Theory]
    [InlineData("en", "1,204", 1204)]
    [InlineData("en", "1 204", 1204)]
    [InlineData("en", "1.2040", 1.204)]
    [InlineData("en", "−3", -3)]
    [InlineData("en", "0", 0)]
    [InlineData("de", "1.204", 1204)]
    [InlineData("de", "1.204,5", 1204.5)]
    [InlineData("fr", "1\u202F204", 1204)]
    [InlineData("ar", "١٬٢٠٤", 1204)]
    [InlineData("fa", "۱۲٫۵", 12.5)]
    public void A_number_is_read_in_the_language_of_its_article(string language, string cell, double value) =>
        Assert.Equal(value, Read(CreateTable("A|987", "B|" + cell), language).Rows[1].Cells[0].Value);

    [Theory]
    [InlineData("en", "1.204", ChartDoubtKind.Ambiguous)]
    [InlineData("de", "1,204", ChartDoubtKind.Ambiguous)]
    [InlineData("fr", "1.204", ChartDoubtKind.Unreadable)]
    [InlineData("en", "1,20", ChartDoubtKind.Unreadable)]
    [InlineData("en", "n/a", ChartDoubtKind.Unreadable)]
    [InlineData("en", "10<sup>3</sup>", ChartDoubtKind.Unreadable)]
    [InlineData("en", "12 %", ChartDoubtKind.OtherUnit)]
    [InlineData("en", "", ChartDoubtKind.Empty)]
    public void A_doubtful_cell_is_named_and_not_drawn(string language, string cell, ChartDoubtKind kind)
    {
        var table = CreateTable("A|987", "B|" + cell, "C|654");

        var doubt = Assert.Single(Read(table, language).Doubts);

        Assert.Equal((kind, "B / Votes"), (doubt.Kind, doubt.Place));
        Assert.Equal(2, Render(table, language).QuerySelectorAll("rect").Length);
    }

    [Fact]
    public void Percentages_and_decimals_among_their_like_raise_no_doubt()
    {
        Assert.Equal([12, 7.5], Read(CreateTable("A|12 %", "B|7.5%")).Rows.Select(row => row.Cells[0].Value));
        Assert.Empty(Read(CreateTable("A|1.204", "B|12.5", "C|3")).Doubts);
    }

    [Theory]
    [InlineData("<td>Ward<td>2022<td>2026", true)]
    [InlineData("<td>Ward<td>2026", true)]
    [InlineData("<td>Harbour<td>640", false)]
    [InlineData("<th>Ward<th>2022<th>2026", false)]
    public void A_first_row_that_may_be_headings_is_questioned(string row, bool isQuestioned)
    {
        var figures = string.Concat(Enumerable.Repeat("<td>1", row.Count(sign => sign == '<') - 1));

        var doubts = Read($"<table data-chart='bars'><tr>{row}<tr><td>Mill{figures}</table>").Doubts;

        Assert.Equal(isQuestioned, doubts.Any(doubt => doubt.Kind == ChartDoubtKind.NoHeadings));
    }

    [Fact]
    public void Struck_words_are_no_part_of_a_number_or_an_excerpt_and_a_chart_is_no_excerpt()
    {
        var table = CreateTable("A|<s>900</s> 850", "B|<strong>400</strong>");

        Assert.Equal([850, 400], Read(table).Rows.Select(row => row.Cells[0].Value));
        Assert.Equal(
            "Winner: Jones",
            BodyView.Excerpt(Clean(table + "<p>Winner: <s>Smith</s> <em>Jones</em></p>"), 80)
        );
    }

    [Fact]
    public void The_settings_of_a_chart_can_be_compared() =>
        Assert.Equal(
            ["chart bars, unit Seats & votes"],
            ChartMarkup.ListSettings(
                Clean(CreateTable("A|1").Replace("<table ", "<table data-unit='Seats &amp; votes' "))
            )
        );

    [Fact]
    public void Bars_begin_at_zero_on_either_side()
    {
        var bars = Render(CreateTable("A|75", "B|−25", "C|60")).QuerySelectorAll("rect");

        Assert.Equal(
            ["25% 75%", "0% 25%", "25% 60%"],
            bars.Select(bar => $"{bar.GetAttribute("x")} {bar.GetAttribute("width")}")
        );
    }

    [Fact]
    public void A_gap_breaks_a_line()
    {
        var page = Render(CreateTable("A|1", "B|2", "C|", "D|4", "E|5").Replace("bars", "lines"));

        Assert.Equal(2, page.QuerySelector(".chart-lines .chart-line")!.GetAttribute("d")!.Count(sign => sign == 'M'));
    }

    [Theory]
    [InlineData("bars")]
    [InlineData("stacked")]
    [InlineData("lines")]
    public void Markup_in_a_label_a_unit_or_a_colour_stays_text(string kind)
    {
        const string Markup = "&lt;script&gt;&quot;&amp;";
        var page = Render(
            $"""
            <table data-chart="{kind}" data-unit="{Markup}" data-source="{Markup}"><caption>{Markup}</caption>
            <tr><th>Ward<th data-colour='"><script>'>{Markup}<th data-colour="#AA0000">Quist
            <tr><td>{Markup}<td>1<td>2</table>
            """
        );

        Assert.Empty(page.QuerySelectorAll("script"));
        Assert.Contains("<script>\"&", page.QuerySelector("[aria-hidden]")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector("[fill='#aa0000'], [stroke='#aa0000']"));
        Assert.Null(page.QuerySelector("table")!.Closest("[aria-hidden], details"));
    }

    [Theory]
    [InlineData(Chart.MaxRows, true)]
    [InlineData(Chart.MaxRows + 1, false)]
    public void A_table_beyond_the_limit_stays_a_table(int rows, bool isDrawn)
    {
        var page = Render(CreateTable([.. Enumerable.Range(1, rows).Select(row => $"Ward {row}|{row}")]));

        Assert.Equal(isDrawn, page.QuerySelector("svg") is not null);
        Assert.Equal(rows + 1, page.QuerySelectorAll("tr").Length);
    }

    [Fact]
    public void Feeds_and_mail_get_the_table_with_its_unit_and_source()
    {
        var stored = Clean(CreateTable("A|1").Replace("<table ", "<table data-unit='Votes' data-source='The count' "));

        var html = ChartView.ToTables(stored, English);

        Assert.DoesNotContain("data-", html, StringComparison.Ordinal);
        Assert.Matches("(?s)<td>1</td>.*</table>\n<p>Votes .* The count</p>", html);
        Assert.Equal(stored, Clean(stored));
    }

    [Fact]
    public void Another_sites_chart_attribute_leaves_an_ordinary_table() =>
        Assert.StartsWith("<table>", Clean(CreateTable("A|1").Replace("bars", "pie")), StringComparison.Ordinal);

    private static string CreateTable(params string[] rows) =>
        "<table data-chart='bars'><tr><th>Ward<th>Votes"
        + string.Concat(rows.Select(row => "<tr><td>" + row.Replace("|", "<td>")))
        + "</table>";

    private static string Clean(string html) => HtmlCleaner.Clean(html, new Uri("https://paper.example/")).Value!.Html;

    private static Chart Read(string html, string language = "en") =>
        ChartReader.ReadAll(new HtmlParser().ParseDocument(Clean(html)), language).Single();

    private static IDocument Render(string html, string language = "en") =>
        new HtmlParser().ParseDocument(BodyView.Render(Clean(html), English, [], language).ToString());
}
