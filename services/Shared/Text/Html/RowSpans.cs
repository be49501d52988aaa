using System.Globalization;
using AngleSharp.Dom;

namespace Broadsheet.Text.Html;

/// <summary>
/// Finds how many rows each cell of a table spans. In HTML a span ends with its group of rows, and a body has only two
/// groups, so each span is written as it takes effect. The editor's <c>tableSpans.ts</c> has the same rules.
/// </summary>
internal sealed class RowSpans
{
    public const int MaxColumns = 100;

    private const int MaxRows = 1_000;

    private readonly List<IElement> rows;

    // For each row, the index of the first row that its cells cannot reach.
    private readonly int[] ends;

    public RowSpans(List<IElement> rows)
    {
        this.rows = rows;
        ends = new int[rows.Count];
        for (var row = rows.Count - 1; row >= 0; row--)
        {
            var isLast = row == rows.Count - 1 || rows[row].ParentElement != rows[row + 1].ParentElement;
            ends[row] = isLast ? row + 1 : ends[row + 1];
        }
        HeadRows = rows.TakeWhile(row => row.ParentElement?.NodeName == "THEAD").Count();
        if (HeadRows > 0 && HeadRows < rows.Count)
            ExtendHead();
    }

    /// <summary>The number of rows that belong in <c>thead</c>.</summary>
    public int HeadRows { get; private set; }

    public static IEnumerable<IElement> ListCells(IElement row) =>
        row.Children.Where(cell => cell.NodeName is "TD" or "TH");

    /// <summary>The number of rows that a cell covers, from the row with this index.</summary>
    public int CountRows(IElement cell, int row)
    {
        var span = ReadSpan(cell, "rowspan");
        return Math.Min(span is 0 or > MaxRows ? MaxRows : span, ends[row] - row);
    }

    private static int ReadSpan(IElement cell, string name) =>
        int.TryParse(cell.GetAttribute(name), CultureInfo.InvariantCulture, out var span) && span >= 0 ? span : 1;

    // LibreOffice Writer ends the head within merged cells. The rows below then have room for them.
    private void ExtendHead()
    {
        var width = MeasureWidth();
        var groupEnds = ends[..HeadRows];
        Array.Fill(ends, ends[HeadRows], 0, HeadRows);
        if (MeasureWidth() > width)
        {
            groupEnds.CopyTo(ends, 0);
            return;
        }
        for (var row = 0; row < HeadRows; row++)
            foreach (var cell in ListCells(rows[row]))
                HeadRows = Math.Max(HeadRows, row + CountRows(cell, row));
    }

    private int MeasureWidth()
    {
        var endingColumns = new int[rows.Count + 1];
        var width = 0;
        var widest = 0;
        for (var row = 0; row < rows.Count; row++)
        {
            width -= endingColumns[row];
            foreach (var cell in ListCells(rows[row]))
            {
                ReadingBudget.CountStep();
                var columns = Math.Clamp(ReadSpan(cell, "colspan"), 1, MaxColumns);
                width += columns;
                endingColumns[row + CountRows(cell, row)] += columns;
            }
            widest = Math.Max(widest, width);
        }
        return widest;
    }
}
