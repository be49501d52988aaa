using System.Globalization;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Broadsheet.Text.Charts;

/// <summary>
/// Reads the chart of a table. Pages and the editor both use it, so an editor is told of exactly the cells that
/// readers do not get drawn.
/// </summary>
public sealed class ChartReader
{
    private readonly NumberFormatInfo numbers;
    private readonly List<ChartDoubt> doubts = [];

    private ChartReader(string language) => numbers = FindCulture(language).NumberFormat;

    /// <summary>The charts of parsed HTML, in their order.</summary>
    public static IEnumerable<Chart> ReadAll(IParentNode html, string language)
    {
        foreach (var table in html.QuerySelectorAll("table").OfType<IHtmlTableElement>())
            if (ChartMarkup.FindKind(table) is { } kind)
                yield return new ChartReader(language).Read(table, kind);
    }

    /// <summary>The culture that writes a language's numbers.</summary>
    public static CultureInfo FindCulture(string language)
    {
        try
        {
            return CultureInfo.GetCultureInfo(language);
        }
        catch (CultureNotFoundException)
        {
            return CultureInfo.InvariantCulture;
        }
    }

    private Chart Read(IHtmlTableElement table, ChartKind kind)
    {
        var chart = new Chart(kind)
        {
            Title = table.Caption is { } caption ? TableGrid.ReadText(caption) : null,
            Unit = table.GetAttribute(ChartMarkup.Unit),
            Source = table.GetAttribute(ChartMarkup.Source),
        };
        List<IHtmlTableRowElement> elements = [.. table.Rows];
        if (TableGrid.Create(elements) is not { } grid)
            return chart with { Doubts = [new(ChartDoubtKind.TooLarge)] };
        if (grid is not [[_, _, ..], ..])
            return chart with { Doubts = [new(ChartDoubtKind.NoNumbers)] };
        var headRows = CountHeadRows(elements, grid[0]);
        var head = headRows > 0 ? grid[headRows - 1] : null;
        var body = grid[headRows..].FindAll(row => row.Exists(cell => cell.Text != ""));
        chart = chart with { Headings = [.. (head?[1..] ?? []).Concat(body.Select(row => row[0])).Distinct()] };
        body.RemoveAll(row => row[0].IsOmitted);
        if (body.Exists(row => row.Exists(cell => cell.IsMerged)))
            return chart with { Doubts = [new(ChartDoubtKind.MergedCells)] };
        if (head is null && body.Count > 1 && MayBeHeadings(grid[0]))
            doubts.Add(new(ChartDoubtKind.NoHeadings, grid[0][0], grid[0][0].Text));
        var headings = head ?? grid[0].ConvertAll(cell => new ChartCell(cell.Row, cell.Index, ""));
        return AddFigures(chart, headings, body);
    }

    private static int CountHeadRows(List<IHtmlTableRowElement> rows, List<ChartCell> first)
    {
        var marked = rows.TakeWhile(IsHead).Count();
        var namesColumns = first[0].Text == "" || !first.Skip(1).Any(cell => cell.Text.Any(char.IsDigit));
        return marked == 0 && namesColumns && rows.Count > 1 ? 1 : marked;

        static bool IsHead(IHtmlTableRowElement row) =>
            row.ParentElement?.NodeName == "THEAD" || row.Children.All(cell => cell.NodeName == "TH");
    }

    // Several series need names, and a single one may be named by its year.
    private static bool MayBeHeadings(List<ChartCell> row) =>
        row is not [_, var only] || (only.Text.Length >= 4 && only.Text[..4].All(char.IsDigit));

    private Chart AddFigures(Chart chart, List<ChartCell> headings, List<List<ChartCell>> body)
    {
        var columns = ChooseColumns(headings, body, out var sign);
        if (columns is [])
            return chart with { Doubts = [new(ChartDoubtKind.NoNumbers)] };
        if (columns.Count > Chart.MaxSeries || body.Count > Chart.MaxRows)
            return chart with { Doubts = [new(ChartDoubtKind.TooLarge)] };
        var forms = body.SelectMany(row => columns.Select(column => Parse(row[column])?.Form)).ToHashSet();
        // Beside 12.5, the cell 1.204 is a decimal too. Beside 987, it may be a thousand times as much.
        var isAmongWholes = forms.Contains(NumberForm.Whole) && !forms.Contains(NumberForm.Fractional);
        var rows = body.ConvertAll(row => new ChartRow(row[0], columns.ConvertAll(column => ReadCell(row, column))));
        return chart with { Series = columns.ConvertAll(column => headings[column]), Rows = rows, Doubts = doubts };

        ChartCell ReadCell(List<ChartCell> row, int column)
        {
            var cell = row[column];
            var number = Parse(cell);
            ChartDoubtKind? doubt = number switch
            {
                null when cell.Text == "" => ChartDoubtKind.Empty,
                null => ChartDoubtKind.Unreadable,
                { Form: NumberForm.DecimalOrThousands } when isAmongWholes => ChartDoubtKind.Ambiguous,
                { Sign: not "" and var own } when own != sign => ChartDoubtKind.OtherUnit,
                _ => null,
            };
            if (doubt is not { } kind)
                return cell with { Value = number!.Value.Value };
            doubts.Add(new(kind, cell, $"{row[0].Text} / {headings[column].Text}".Trim(' ', '/')));
            return cell;
        }
    }

    // One scale can show only one unit, which is that of the first column with numbers.
    private List<int> ChooseColumns(List<ChartCell> headings, List<List<ChartCell>> body, out string? sign)
    {
        var columns = new List<int>();
        sign = null;
        foreach (var (column, heading) in headings.Index().Skip(1).Where(heading => !heading.Item.IsOmitted))
        {
            var signs = body.Select(row => Parse(row[column])?.Sign).OfType<string>().ToList();
            var own = signs.CountBy(one => one).OrderByDescending(one => one.Value).FirstOrDefault().Key;
            sign ??= own;
            if (own is null)
                doubts.Add(new(ChartDoubtKind.Words, heading, heading.Text));
            else if (own != sign)
                doubts.Add(new(ChartDoubtKind.OtherUnit, heading, heading.Text));
            else
                columns.Add(column);
        }
        return columns;
    }

    private ChartNumber? Parse(ChartCell cell) => ChartNumber.Parse(cell.Text, numbers);
}
