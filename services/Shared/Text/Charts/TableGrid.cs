using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Broadsheet.Text.Charts;

/// <summary>Lays the cells of a table out by rows and columns. A merged cell stands in each place that it covers.</summary>
internal static class TableGrid
{
    // Omitted rows and columns do not count towards a chart's limits, but the work must have one too.
    private const int MaxRows = 2 * Chart.MaxRows;
    private const int MaxColumns = 40;

    /// <summary>Rows of equal length; null if the table is too large.</summary>
    public static List<List<ChartCell>>? Create(IReadOnlyList<IHtmlTableRowElement> rows)
    {
        if (rows.Count > MaxRows)
            return null;
        var places = new Dictionary<(int Row, int Column), ChartCell>();
        var width = 0;
        foreach (var (top, row) in rows.Index())
        {
            var left = 0;
            foreach (var (index, element) in row.Children.OfType<IHtmlTableCellElement>().Index())
            {
                while (places.ContainsKey((top, left)))
                    left++;
                var right = left + Math.Max(element.ColumnSpan, 1);
                if (right > MaxColumns)
                    return null;
                var cell = Read(element, top, index);
                var bottom = Math.Min(top + Math.Max(element.RowSpan, 1), rows.Count);
                for (var down = top; down < bottom; down++)
                for (var across = left; across < right; across++)
                    places[(down, across)] = cell;
                width = Math.Max(width, right);
            }
        }
        return [.. Enumerable.Range(0, rows.Count).Select(ListRow)];

        List<ChartCell> ListRow(int row) =>
            [
                .. Enumerable
                    .Range(0, width)
                    .Select(column => places.GetValueOrDefault((row, column)) ?? new(row, column, "")),
            ];
    }

    /// <summary>The words of an element in one line, without struck ones and references to notes.</summary>
    public static string ReadText(IElement element)
    {
        var text = new StringBuilder();
        foreach (var node in element.Descendants())
        {
            if (node.Ancestors().TakeWhile(outer => outer != element).Any(outer => outer.NodeName is "S" or "DEL"))
                continue;
            if (node is IText words && words.Parent is not { NodeName: "A", Parent.NodeName: "SUP" })
                text.Append(words.Data);
            // The digits of two lines, or of a number and its power, are no number together.
            else if (node.NodeName is "BR" or "P" or "LI")
                text.Append(text.Length > 0 && char.IsDigit(text[^1]) ? "; " : " ");
            else if (node.NodeName == "SUP" && node.FirstChild is IText)
                text.Append('^');
        }
        return PlainText.ToLine(text.ToString()) ?? "";
    }

    private static ChartCell Read(IHtmlTableCellElement element, int row, int index) =>
        new(row, index, ReadText(element))
        {
            Colour = ChartMarkup.FindColour(element),
            IsOmitted = element.HasAttribute(ChartMarkup.Omit),
            IsMerged = element.RowSpan > 1 || element.ColumnSpan > 1,
        };
}
