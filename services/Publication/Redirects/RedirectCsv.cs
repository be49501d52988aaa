using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Microsoft.VisualBasic.FileIO;

namespace Broadsheet.Publication.Redirects;

/// <summary>Redirects as CSV (RFC 4180), with the columns from, to and status.</summary>
internal static class RedirectCsv
{
    public const int MaxRows = 50_000;
    public const string Header = "from,to,status\r\n";

    /// <summary>A line. Both URLs begin with a slash or with http, so no spreadsheet takes them for formulas.</summary>
    public static string WriteRow(string from, RedirectRule rule) =>
        string.Create(CultureInfo.InvariantCulture, $"{Quote(from)},{Quote(rule.To)},{rule.Status}\r\n");

    /// <summary>
    /// Reads the rows. A header may give the columns in another order, and may call them source, target and code, as
    /// the Redirection plugin of WordPress does. Spreadsheets separate them by semicolons in many languages.
    /// </summary>
    public static Result<List<RedirectRequest>> Read(string text)
    {
        using var parser = new TextFieldParser(new StringReader(text));
        parser.SetDelimiters(FindDelimiter(text));
        var (rows, columns) = (new List<RedirectRequest>(), (From: 0, To: 1, Status: 2));
        try
        {
            for (var isFirst = true; parser.ReadFields() is { } fields; isFirst = false)
            {
                if (isFirst && !fields.Any(field => FormerUrl.ToKey(field) is not null))
                {
                    var named = (
                        From: Find("from", "source"),
                        To: Find("to", "target"),
                        Status: Find("status", "code")
                    );
                    // The plugin's own column "status" says whether a rule is active.
                    if (named is { From: >= 0, To: >= 0 })
                        columns = named with { Status = Find("code") is >= 0 and var code ? code : named.Status };
                }
                else if (fields.Any(field => field.Length > 0))
                    rows.Add(
                        new()
                        {
                            From = fields.ElementAtOrDefault(columns.From),
                            To = fields.ElementAtOrDefault(columns.To),
                            Status = ParseStatus(fields.ElementAtOrDefault(columns.Status)),
                        }
                    );
                if (rows.Count > MaxRows)
                    return new Problem($"The file has over {MaxRows:N0} redirects. Split it.", 413);

                int Find(params string[] names) =>
                    Array.FindIndex(fields, field => names.Contains(field, StringComparer.OrdinalIgnoreCase));
            }
        }
        catch (MalformedLineException exception)
        {
            return new Problem(
                $"Line {exception.LineNumber} has a stray or missing quotation mark. Nothing was imported."
            );
        }
        return rows.Count > 0 ? rows : new Problem("The file has no redirects. Give lines like /old,/new,301.");
    }

    // A comma may be part of a URL, so a semicolon or tab in the first line counts unless a URL follows a comma.
    private static string FindDelimiter(string text)
    {
        var line = text.TrimStart().Split('\n', 2)[0];
        return line.Contains('\t', StringComparison.Ordinal) ? "\t"
            : line.Contains(';', StringComparison.Ordinal)
            && !line.Split(',').Skip(1).Any(field => FormerUrl.ToKey(field.Trim('"', ' ')) is not null)
                ? ";"
            : ",";
    }

    // 0 is rejected with its row.
    private static int? ParseStatus(string? text) =>
        string.IsNullOrEmpty(text) ? null
        : int.TryParse(text, CultureInfo.InvariantCulture, out var status) ? status
        : 0;

    private static string Quote(string field) =>
        field.AsSpan().ContainsAny(",;\"") ? $"\"{field.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : field;
}
