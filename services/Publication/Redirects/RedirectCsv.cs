using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.VisualBasic.FileIO;

namespace Broadsheet.Publication.Redirects;

/// <summary>Redirects as CSV (RFC 4180), with the columns from, to and status.</summary>
internal static class RedirectCsv
{
    public const string Header = "from,to,status\r\n";

    private const int MaxNamed = 10;
    private const int MaxName = 60;

    private static readonly string[] OwnColumns = ["from", "to", "status"];
    private static readonly string[] PluginColumns = ["from", "to", "regex", "code", "type", "hits", "title", "status"];

    /// <summary>A line. Its URLs begin with /, ^ or http, so no spreadsheet takes them for formulas.</summary>
    public static string WriteRow(string from, RedirectRule rule) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Quote(RedirectRequest.EscapeKey(from))},{Quote(rule.To)},{rule.Status}\r\n"
        );

    /// <summary>
    /// Reads the rows. A header may give the columns in another order, and may name them as the plugins of WordPress
    /// do. Spreadsheets separate them by semicolons in many languages.
    /// </summary>
    public static Result<RedirectFile> Read(string text)
    {
        using var parser = new TextFieldParser(new StringReader(text));
        parser.SetDelimiters(FindDelimiter(text));
        // Excel takes the delimiter from such a first line.
        if (text.Split(['\r', '\n'], 2)[0].Trim('"').ToLowerInvariant().Split('=') is ["sep", [var delimiter]])
        {
            parser.SetDelimiters($"{delimiter}");
            parser.ReadLine();
        }
        var (rows, unknown, header) = (new List<RedirectRequest>(), new List<string>(), (string?[]?)null);
        var isReadByPosition = false;
        try
        {
            while (rows.Count <= RedirectFile.MaxRules && parser.ReadFields() is { } fields)
                if (fields.All(field => field.Length == 0))
                    continue;
                else if (header is null && rows.Count == 0 && !fields.Any(IsUrl))
                {
                    header = Array.ConvertAll(fields, FindColumn);
                    isReadByPosition = !header.Contains("from") || !header.Contains("to");
                    if (isReadByPosition)
                        header = FillByPosition(header);
                    unknown.AddRange(
                        fields
                            .Where((name, at) => name.Length > 0 && header[at] is null)
                            .Take(MaxNamed)
                            .Select(name => PlainText.Truncate(name, MaxName))
                    );
                }
                else
                    rows.Add(
                        ReadRow(fields, header ?? (fields is [_, _, "0" or "1", ..] ? PluginColumns : OwnColumns))
                    );
        }
        catch (MalformedLineException exception)
        {
            return new Problem(
                $"Line {exception.LineNumber} has a stray or missing quotation mark. Nothing was imported."
            ).WithCode("badLine", ("line", exception.LineNumber));
        }
        return new RedirectFile(rows, unknown) { IsReadByPosition = isReadByPosition };
    }

    // Columns with a known name keep their meaning. The first three, if unknown, are those that are still missing.
    private static string?[] FillByPosition(string?[] header)
    {
        var missing = new Queue<string>(OwnColumns.Except(header.OfType<string>()));
        var filled = new string?[Math.Max(header.Length, OwnColumns.Length)];
        header.CopyTo(filled, 0);
        for (var at = 0; at < OwnColumns.Length && missing.Count > 0; at++)
            filled[at] ??= missing.Dequeue();
        return filled;
    }

    private static bool IsUrl(string field) => FormerUrl.ToKey(field) is not null || RedirectPattern.IsPattern(field);

    private static string? FindColumn(string name) =>
        string.Concat(name.ToLowerInvariant().Where(char.IsLetter)).Replace("url", "", StringComparison.Ordinal) switch
        {
            "from" or "source" or "old" or "origin" or "request" or "redirectfrom" or "oldpath" => "from",
            "to" or "target" or "new" or "destination" or "redirectto" or "newpath" => "to",
            "code" or "statuscode" or "httpcode" => "code",
            "enabled" or "active" => "enabled",
            "regex" or "format" => "regex",
            ("status" or "type" or "hits" or "title") and var known => known,
            _ => null,
        };

    private static RedirectRequest ReadRow(string[] fields, string?[] columns)
    {
        var (from, to, status, type) = (Find("from"), Find("to"), Find("status")?.ToLowerInvariant(), Find("type"));
        // In the Redirection plugin's file, the status says whether a rule is on, and the type what it does.
        var isState = status is "active" or "enabled" or "disabled" or "inactive";
        return new()
        {
            From =
                from is not null && Find("regex")?.ToLowerInvariant() is "1" or "1.0" or "true" or "regex"
                    ? RedirectRequest.Anchor(from)
                    : from,
            To = to,
            Status = ParseStatus(Find("code") ?? (isState ? null : status) ?? (ParseStatus(type) > 0 ? type : null)),
            Objection =
                status is "disabled" or "inactive" || RedirectFile.IsOff(Find("enabled")) ? RedirectFile.SwitchedOff
                : columns.Contains("regex") && (to == "/unknown" || type is "error" or "pass" or "random" or "nothing")
                    ? "The plugin's rule has a condition or an action that a redirect cannot have."
                : null,
        };

        string? Find(string column) =>
            fields.ElementAtOrDefault(Array.IndexOf(columns, column)) is { Length: > 0 } value ? value : null;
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
        : decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var status)
        && status < 1000
        && decimal.IsInteger(status)
            ? (int)status
        : 0;

    private static string Quote(string field) =>
        field.AsSpan().ContainsAny(",;\"") ? $"\"{field.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : field;
}
