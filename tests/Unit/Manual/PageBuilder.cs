using System.Text;
using Broadsheet.Newsroom.Help;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>Writes a generated page of the manual as Markdown.</summary>
internal sealed class PageBuilder
{
    private readonly StringBuilder page = new();

    public PageBuilder(string title, string source)
    {
        Add("# " + title);
        Add($"{ManualReader.GeneratedMark} from {source}. Change those instead. -->");
    }

    /// <summary>Adds a heading, paragraph or other block, unless it is empty.</summary>
    public void Add(string? block)
    {
        if (!string.IsNullOrWhiteSpace(block))
            page.Append(block.Trim()).Append("\n\n");
    }

    /// <summary>Adds a table, unless it has no rows.</summary>
    public void AddTable(string[] headings, IEnumerable<string?[]> rows)
    {
        var lines = rows.Select(WriteRow).ToList();
        if (lines.Count > 0)
            Add(string.Join('\n', [WriteRow(headings), "|" + string.Concat(headings.Select(_ => "---|")), .. lines]));
    }

    public override string ToString() => page.ToString().TrimEnd() + "\n";

    private static string WriteRow(string?[] cells)
    {
        var escaped = cells.Select(cell => (cell ?? "").ReplaceLineEndings(" ").Replace("|", @"\|"));
        return $"| {string.Join(" | ", escaped)} |";
    }
}
