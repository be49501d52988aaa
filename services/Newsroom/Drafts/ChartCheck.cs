using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Text;
using Broadsheet.Text.Charts;
using Broadsheet.Text.Html;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Tells an editor what the site will not draw of a chart.</summary>
internal static class ChartCheck
{
    private static readonly TimeSpan ParsingBudget = TimeSpan.FromSeconds(5);

    /// <summary>The headings and the doubts of one table, for the editor's script.</summary>
    public static Result<object> Run(string html, string language, UiText text)
    {
        var parsed = ReadingBudget.Run(ParsingBudget, () => HtmlCleaner.Parse(html));
        if (!parsed.Ok)
            return parsed.Problem;
        var chart = ChartReader.ReadAll(parsed.Value, language).FirstOrDefault();
        var doubts = chart?.Doubts.Select(doubt => new { doubt.Cell, Message = Describe(doubt, text) });
        return new { Headings = chart?.Headings ?? [], Doubts = doubts?.ToList() ?? [] };
    }

    public static string Describe(ChartDoubt doubt, UiText text) =>
        text[
            "chart.doubt." + doubt.Kind,
            ("place", $"\u2068{doubt.Place}\u2069"),
            ("value", $"\u2068{doubt.Cell?.Text}\u2069"),
            ("rows", Chart.MaxRows),
            ("series", Chart.MaxSeries)
        ];
}
