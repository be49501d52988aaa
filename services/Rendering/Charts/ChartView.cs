using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site.Languages;
using Broadsheet.Text.Charts;
using Broadsheet.Text.Html;
using Broadsheet.Web;
using Microsoft.Extensions.Caching.Memory;

namespace Broadsheet.Rendering.Charts;

/// <summary>
/// Draws a table as a chart. Its words are HTML, so they wrap and keep their size on a phone, and only the marks are
/// SVG. Screen readers skip the drawing and get the table.
/// </summary>
internal static class ChartView
{
    private const string Opening = "<figure class=\"table-chart";
    private const int MaxCachedCharacters = 2_000_000;

    // A front is rendered again for each new story, and its chart seldom changes. The key has all that is drawn.
    private static readonly MemoryCache Drawings = new(new MemoryCacheOptions { SizeLimit = MaxCachedCharacters });
    private static readonly TimeSpan CacheLifetime = TimeSpan.FromMinutes(10);

    public static InlineStyle Style { get; } = InlineStyle.Create(EmbeddedAssets.ReadText("chart.css"));

    /// <summary>The stylesheet of charts if finished HTML has one; otherwise null.</summary>
    public static InlineStyle? FindStyle(SafeHtml html) =>
        html.ToString().Contains(Opening, StringComparison.Ordinal) ? Style : null;

    /// <param name="stored">The table as the body has it.</param>
    /// <param name="renderTable">Prepares an ordinary table for the page.</param>
    /// <param name="language">The language of the text.</param>
    /// <param name="strings">The texts of the page.</param>
    public static SafeHtml Render(string stored, Func<string, SafeHtml> renderTable, string language, UiStrings strings)
    {
        language = language == "und" ? strings.Language : language;
        var table = renderTable(ChartMarkup.ToTables(stored, (_, _) => ""));
        return Drawings.GetOrCreate((stored, table.ToString(), language, strings), entry =>
        {
            var drawing = Draw(stored, table, language, strings);
            entry.Size = 2 * stored.Length + drawing.ToString().Length;
            entry.AbsoluteExpirationRelativeToNow = CacheLifetime;
            return drawing;
        });
    }

    private static SafeHtml Draw(string stored, SafeHtml table, string language, UiStrings strings)
    {
        var chart = ChartReader.ReadAll(HtmlCleaner.ParseCleaned(stored), language).Single();
        if (chart.Rows.All(row => row.Cells.All(cell => cell.Value is null)))
            return SafeHtml.Join([table, RenderNote(chart.Unit, chart.Source, strings)]);
        var isLines = chart.Kind == ChartKind.Lines;
        var plot = isLines
            ? Component.Render("chart-lines", new LinePlot(chart, ChartReader.FindCulture(language), strings))
            : Component.Render("chart-bars", new BarPlot(chart));
        return Component.Render(
            "chart",
            strings,
            new
            {
                chart.Title,
                chart.Unit,
                chart.Source,
                Direction = TextDirection.Direction(language),
                plot,
                table,
            }
        );
    }

    /// <summary>A body for feeds and mail, in which each chart is its table with the unit and the source.</summary>
    public static string ToTables(string body, UiStrings strings) =>
        ChartMarkup.ToTables(body, (unit, source) => RenderNote(unit, source, strings).ToString());

    private static SafeHtml RenderNote(string? unit, string? source, UiStrings strings)
    {
        if (source is not null)
            source = strings.Texts["source"].Replace("{source}", source, StringComparison.Ordinal);
        var note = string.Join($" {strings.Texts["separator"]} ", new[] { unit, source }.OfType<string>());
        return note == "" ? SafeHtml.None : SafeHtml.Format($"\n<p>{note}</p>");
    }
}
