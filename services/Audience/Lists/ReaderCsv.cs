using System.Globalization;
using System.Text;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Microsoft.VisualBasic.FileIO;

namespace Broadsheet.Audience.Lists;

/// <summary>The cells of a list of readers, as other systems and spreadsheets export it.</summary>
/// <param name="Names">The header; empty if there is none.</param>
/// <param name="Rows">The rows below it.</param>
/// <param name="AddressColumns">The columns that may have the readers' addresses.</param>
internal sealed record ReaderCsv(string[] Names, List<(long Line, string[] Cells)> Rows, int[] AddressColumns)
{
    public const string Header = "email,subscribed,newsletters,suppression,joined\r\n";

    private const int SampleRows = 200;
    private const int ExportPage = 1000;

    // OWASP: spreadsheets take a cell that begins with one of these for a formula.
    private const string FormulaSigns = "=+-@";

    private static readonly string[] Delimiters = [",", ";", "\t", "|"];
    private static readonly string[] AddressNames = ["email", "emailaddress", "mail"];

    /// <summary>A line of the export. No field can have a comma or a quotation mark.</summary>
    public static string WriteRow(Reader reader) =>
        string.Join(
            ',',
            Defuse(reader.Email ?? ""),
            reader.Gets(null) ? "true" : "false",
            Defuse(string.Join(' ', reader.ListNewsletters())),
            reader.Suppression,
            reader.Joined.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture)
        ) + "\r\n";

    /// <summary>Reads a list with or without a header, in which one column has the addresses.</summary>
    public static Result<ReaderCsv> Read(string text)
    {
        var rows = ReadRows(text, FindDelimiter(text)).ToList();
        if (rows.Find(row => row.Cells is null) is { Line: > 0 } broken)
            return new Problem(
                $"Line {broken.Line} has a quotation mark out of place. Save the list as CSV again."
            ).WithCode("badLine", ("line", broken.Line));
        var first = rows.FindIndex(row => row.Cells!.Any(IsAddress));
        if (first < 0)
            return new Problem(
                "The file has no e-mail address. Upload a CSV file with one address in each row."
            ).WithCode("list.noAddress");
        // A title may stand above the header, and a mistyped address below it.
        var above = rows[..first];
        var headerAt = above.FindIndex(row => row.Cells!.Any(IsAddressName));
        if (headerAt < 0)
            headerAt = above.FindLastIndex(row => !row.Cells!.Any(cell => cell.Contains('@')));
        var header = headerAt < 0 ? [] : rows[headerAt].Cells!;
        int[] columns = Array.FindIndex(header, IsAddressName) is >= 0 and var named
            ? [named]
            : [.. rows.Skip(first).Take(SampleRows).SelectMany(row => ListAddressColumns(row.Cells!)).Distinct()];
        return new ReaderCsv(header, [.. rows.Skip(headerAt + 1).Select(row => (row.Line, row.Cells!))], columns);
    }

    /// <summary>Responds with all readers, a page at a time.</summary>
    public static IResult Export(ReaderStore store, CancellationToken cancellation)
    {
        return Results.Stream(WriteAsync, "text/csv; charset=utf-8", "readers.csv");

        async Task WriteAsync(Stream body)
        {
            await body.WriteAsync(Encoding.UTF8.GetBytes(Header), cancellation);
            var page = await store.ListAsync("", ExportPage, cancellation);
            while (page.Count > 0)
            {
                var lines = page.Where(reader => reader.Email is not null).Select(WriteRow);
                await body.WriteAsync(Encoding.UTF8.GetBytes(string.Concat(lines)), cancellation);
                page = await store.ListAsync(page[^1].Id, ExportPage, cancellation);
            }
        }
    }

    public IEnumerable<string> ListCells(int column) => Rows.Select(row => row.Cells.ElementAtOrDefault(column) ?? "");

    public static string FindDelimiter(string text) =>
        Delimiters.MaxBy(candidate =>
        {
            var rows = ReadRows(text, candidate)
                .Take(SampleRows)
                .Where(row => row.Cells?.Any(IsAddress) == true)
                .ToList();
            return (rows.Count, rows.Sum(row => row.Cells!.Length));
        })!;

    private static IEnumerable<int> ListAddressColumns(string[] cells) =>
        Enumerable.Range(0, cells.Length).Where(at => IsAddress(cells[at]));

    // The cells are null for a malformed row.
    public static IEnumerable<(long Line, string[]? Cells)> ReadRows(string text, string delimiter)
    {
        using var parser = new TextFieldParser(new StringReader(text.ReplaceLineEndings("\n") + "\n\n"));
        parser.SetDelimiters(delimiter);
        while (!parser.EndOfData)
        {
            var line = parser.LineNumber;
            var cells = TryReadCells(parser);
            if (cells?.All(string.IsNullOrWhiteSpace) != true)
                yield return (line, cells);
        }
    }

    private static string[]? TryReadCells(TextFieldParser parser)
    {
        try
        {
            return parser.ReadFields();
        }
        catch (MalformedLineException)
        {
            // An address book quotes the name alone (RFC 5322, section 3.4): "Berg, Ada" <ada@example.org>
            var isMailbox = parser.ErrorLine.Split('"') is ["", _, var rest] && rest.TrimStart().StartsWith('<');
            return isMailbox && IsAddress(parser.ErrorLine) ? [parser.ErrorLine] : null;
        }
    }

    private static bool IsAddressName(string cell) => AddressNames.Contains(ListVocabulary.Normalise(cell));

    private static bool IsAddress(string cell) => ParseAddress(cell) is not null;

    public static string? ParseAddress(string? cell)
    {
        // Address books write a name before it. With a further @, the cell is several addresses or a wrongly split row.
        if (cell?.Trim().Split('<', '>') is [var name, var inner, ""] && (name.Trim() == inner || !name.Contains('@')))
            return EmailAddress.Parse(inner);
        return EmailAddress.Parse(cell is ['\'', var next, ..] && FormulaSigns.Contains(next) ? cell[1..] : cell);
    }

    /// <summary>Keeps a spreadsheet from running a cell as a formula.</summary>
    public static string Defuse(string cell) =>
        cell is [var sign, ..] && FormulaSigns.Contains(sign) ? "'" + cell : cell;
}
