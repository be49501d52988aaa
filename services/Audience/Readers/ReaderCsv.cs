using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Microsoft.VisualBasic.FileIO;

namespace Broadsheet.Audience.Readers;

/// <summary>A list of readers as other systems export it.</summary>
/// <param name="Entries">Whether each address may get mail.</param>
/// <param name="ConsentColumns">The columns that say so.</param>
/// <param name="Rejected">One sentence for each unreadable row.</param>
internal sealed record ReaderCsv(
    IReadOnlyDictionary<string, bool> Entries,
    IReadOnlyList<string> ConsentColumns,
    IReadOnlyList<string> Rejected
)
{
    public const string Header = "email,subscribed,newsletters,suppression,joined\r\n";

    private const int SampleRows = 200;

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
            return new Problem($"Line {broken.Line} has a quotation mark out of place. Save the list as CSV again.");
        var first = rows.FindIndex(row => row.Cells!.Any(IsAddress));
        if (first < 0)
            return new Problem("The file has no e-mail address. Upload a CSV file with one address in each row.");
        // A title may stand above the header, and a mistyped address below it.
        var above = rows[..first];
        var headerAt = above.FindIndex(row => row.Cells!.Any(IsAddressName));
        if (headerAt < 0)
            headerAt = above.FindLastIndex(row => !row.Cells!.Any(cell => cell.Contains('@')));
        var header = headerAt < 0 ? [] : rows[headerAt].Cells!;
        int[] columns = Array.FindIndex(header, IsAddressName) is >= 0 and var named
            ? [named]
            : [.. rows.Skip(first).Take(SampleRows).SelectMany(row => ListAddressColumns(row.Cells!)).Distinct()];
        return columns is [var column]
            ? ReadEntries(rows[(headerAt + 1)..], column, new(header))
            : new Problem("Several columns have addresses. Name the readers' column “email” in the first row.");
    }

    public static string FindDelimiter(string text) =>
        Delimiters.MaxBy(candidate =>
            ReadRows(text, candidate).Take(SampleRows).Count(row => row.Cells?.Any(IsAddress) == true)
        )!;

    private static IEnumerable<int> ListAddressColumns(string[] cells) =>
        Enumerable.Range(0, cells.Length).Where(at => IsAddress(cells[at]));

    private static ReaderCsv ReadEntries(List<(long Line, string[]? Cells)> rows, int column, ConsentColumns consent)
    {
        var (entries, rejected) = (new Dictionary<string, bool>(), new List<string>());
        foreach (var (line, cells) in rows)
            if (ParseAddress(cells!.ElementAtOrDefault(column))?.ToLowerInvariant() is not { } address)
                rejected.Add($"Line {line}: there is no valid e-mail address.");
            else if (consent.Read(cells!, out var unreadable) is { } consents)
                entries[address] = consents && entries.GetValueOrDefault(address, true);
            else
                rejected.Add($"Line {line}: the column “{unreadable}” does not say whether the reader wants mail.");
        return new(entries, consent.Names, rejected);
    }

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
            return null;
        }
    }

    private static bool IsAddressName(string cell) => AddressNames.Contains(Readers.ConsentColumns.Normalise(cell));

    private static bool IsAddress(string cell) => ParseAddress(cell) is not null;

    public static string? ParseAddress(string? cell) =>
        EmailAddress.Parse(cell is ['\'', var next, ..] && FormulaSigns.Contains(next) ? cell[1..] : cell);

    private static string Defuse(string cell) =>
        cell is [var sign, ..] && FormulaSigns.Contains(sign) ? "'" + cell : cell;
}
