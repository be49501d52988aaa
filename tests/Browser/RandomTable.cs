namespace Broadsheet.Tests.Browser;

/// <summary>A table with random spans, in the HTML of one of the programs that people copy tables from.</summary>
internal sealed class RandomTable
{
    private const int Dialects = 5;

    private readonly List<Cell> cells = [];
    private readonly int seed;
    private readonly int headRows;
    private readonly int rows;

    public RandomTable(int seed)
    {
        this.seed = seed;
        var random = new Random(seed);
        var columns = random.Next(3, 7);
        headRows = random.Next(1, 4);
        rows = headRows + random.Next(2, 6);
        for (var row = 0; row < rows; row++)
        for (var column = 0; column < columns; column++)
        {
            if (IsTaken(row, column))
                continue;
            var free = Enumerable.Range(column, columns - column).TakeWhile(next => !IsTaken(row, next)).Count();
            // The last row has no spans, so that each column has a width.
            var isLast = row == rows - 1;
            var width = isLast ? 1 : ChooseSpan(random, free);
            var height = isLast ? 1 : ChooseSpan(random, GetGroupEnd(row) - row);
            var text = row < headRows ? $"Head{(char)('a' + cells.Count)}" : $"{100 + cells.Count}";
            cells.Add(new(text, row, column, height, width));
        }
        // A web page may leave out the empty cells at the end of a row.
        if (seed % Dialects == 4 && cells.Last(cell => cell.Row == 0) is { Height: 1, Column: > 0 } corner)
            cells.Remove(corner);
    }

    public string Html =>
        (seed % Dialects) switch
        {
            // Spreadsheets mark no headings.
            0 => $"<google-sheets-html-origin><table><colgroup><col></colgroup>{WriteRows(0, rows)}</table>",
            // Google Docs.
            1 => $"<b style='font-weight:normal'><div><table>{WriteRows(0, rows, start: "<p>")}</table></div></b>",
            // Word, with heading rows that repeat.
            2 => $"<table class=MsoTableGrid><thead>{WriteRows(0, headRows, start: "<p class=MsoNormal>")}</thead>"
                + $"{WriteRows(headRows, rows, start: "<p class=MsoNormal>")}</table>",
            // LibreOffice Writer, with one heading row.
            3 => $"<table><thead>{WriteRows(0, 1, "th")}</thead><tbody>{WriteRows(1, rows)}</tbody></table>",
            // A web page, whose spans rely on ending with their group of rows.
            _ => $"<table><thead>{WriteRows(0, headRows, "th", isLoose: true)}</thead>"
                + $"<tbody>{WriteRows(headRows, rows - 1, isLoose: true)}</tbody>"
                + $"<tfoot>{WriteRows(rows - 1, rows)}</tfoot></table>",
        };

    /// <summary>A line for each cell, with the cells that share a column with it, and those that share a row.</summary>
    public IEnumerable<string> ListPlaces() =>
        cells.Select(cell =>
        {
            var above = cells.Where(other => Overlap(cell.Column, cell.Width, other.Column, other.Width));
            var beside = cells.Where(other => Overlap(cell.Row, cell.Height, other.Row, other.Height));
            return $"{cell.Text}: {Join(above)}; {Join(beside)}";
        });

    private static string Join(IEnumerable<Cell> cells) => string.Join(' ', cells.Select(cell => cell.Text));

    private static bool Overlap(int start, int length, int otherStart, int otherLength) =>
        start < otherStart + otherLength && otherStart < start + length;

    private static int ChooseSpan(Random random, int most) => random.Next(2) == 0 ? 1 : random.Next(1, most + 1);

    private int GetGroupEnd(int row) => row < headRows ? headRows : rows - 1;

    private bool IsTaken(int row, int column) =>
        cells.Exists(cell => Overlap(cell.Row, cell.Height, row, 1) && Overlap(cell.Column, cell.Width, column, 1));

    private string WriteRows(int from, int to, string tag = "td", string start = "", bool isLoose = false)
    {
        var lines = Enumerable.Range(from, to - from).Select(row => cells.Where(cell => cell.Row == row).Select(Write));
        return string.Concat(lines.Select(line => $"<tr>{string.Concat(line)}</tr>"));

        string Write(Cell cell)
        {
            var height = isLoose && cell.Row + cell.Height == to ? cell.Column % 2 * 9 : cell.Height;
            return $"<{tag} rowspan={height} colspan={cell.Width}>{start}{cell.Text}</{tag}>";
        }
    }

    private sealed record Cell(string Text, int Row, int Column, int Height, int Width);
}
