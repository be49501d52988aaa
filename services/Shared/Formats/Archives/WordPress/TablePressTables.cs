using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Writes the tables of the plugin TablePress, which an export has as posts with JSON.</summary>
internal sealed class TablePressTables(WordPressIndex index, PostReport report)
{
    private const int MaxTables = 100;

    private int written;

    /// <summary>The HTML of a table by its id; empty if the export lacks it.</summary>
    public string Write(string? id)
    {
        if (++written > MaxTables || !index.Tables.TryGetValue(id ?? "", out var range))
        {
            report.Lose(
                "missing table",
                new Finding(
                    "import.missingTable",
                    $"Its table {PlainText.ToLine(id, 40)} is not in the export, or it has over {MaxTables} tables."
                )
            );
            return "";
        }
        var table = index.Read(range);
        var (visibility, options) = (
            ArchiveJson.Parse(table.FindValue("_tablepress_table_visibility")),
            ArchiveJson.Parse(table.FindValue("_tablepress_table_options"))
        );
        var rows = ListVisible(ArchiveJson.Parse(table.Element.Find("content:encoded")), "rows")
            .Select(row => ListVisible(row, "columns").Select(cell => cell.Text() ?? "").ToList())
            .ToList();
        if (rows.SelectMany(row => row).Any(cell => cell is ['=', _, ..]))
            report.Warn(
                "table with formulas",
                new Finding("import.formulas", "A table shows formulas in place of their results.")
            );
        var hasHead = options.Text("table_head") is not ("false" or "0");
        var caption = options.IsTrue("print_name")
            ? $"<caption>{HtmlCleaner.Escape(table.Element.FindLine("title") ?? "")}</caption>"
            : "";
        var note = options.IsTrue("print_description") ? $"<p>{table.Element.Find("excerpt:encoded")}</p>" : "";
        var body = string.Concat(rows.Select((row, at) => WriteRow(row, hasHead && at == 0 ? "th" : "td")));
        return $"<table>{caption}{body}</table>{note}";

        IEnumerable<JsonElement> ListVisible(JsonElement list, string kind) =>
            list.Items()
                .Zip(
                    visibility
                        .List(kind)
                        .Select(flag => flag.Text() != "0")
                        .Concat(Enumerable.Repeat(true, int.MaxValue))
                )
                .Where(item => item.Second)
                .Select(item => item.First);
    }

    private static string WriteRow(List<string> cells, string tag) =>
        $"<tr>{string.Concat(cells.Select(cell => $"<{tag}>{WriteCell(cell)}</{tag}>"))}</tr>";

    // A cell that another one spans has a mark in place of its text.
    private static string WriteCell(string cell) =>
        cell is "#colspan#" or "#rowspan#" or "#span#" ? "" : cell.ReplaceLineEndings("<br>");
}
