using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;
using Broadsheet.Text.Html;

namespace Broadsheet.Text.Charts;

/// <summary>
/// The attributes that make a table a chart. The table stays the data, so whatever ignores them still has all figures.
/// </summary>
public static partial class ChartMarkup
{
    /// <summary>The start of a chart in a cleaned body, where no text can have these signs.</summary>
    public const string Start = $"<table {Kind}=";

    internal const string Kind = "data-chart";
    internal const string Unit = "data-unit";
    internal const string Source = "data-source";
    internal const string Colour = "data-colour";
    internal const string Omit = "data-omit";

    private const int MaxText = 200;

    /// <summary>Null for an ordinary table. Other sites use the attribute for their scripts, with other values.</summary>
    internal static ChartKind? FindKind(IElement table) =>
        table.GetAttribute(Kind) switch
        {
            "bars" => ChartKind.Bars,
            "stacked" => ChartKind.Stacked,
            "lines" => ChartKind.Lines,
            _ => null,
        };

    internal static string? FindColour(IElement? cell) =>
        cell?.GetAttribute(Colour) is ['#', .. { Length: 6 } digits] && digits.All(char.IsAsciiHexDigit)
            ? "#" + digits.ToLowerInvariant()
            : null;

    internal static string WriteTableAttributes(IElement table)
    {
        if (FindKind(table) is null)
            return "";
        return string.Concat(
            from name in (string[])[Kind, Unit, Source]
            let value = PlainText.ToLine(table.GetAttribute(name), MaxText)
            where value is not null
            select $" {name}=\"{HtmlCleaner.Escape(value)}\""
        );
    }

    internal static string WriteCellAttributes(IElement cell)
    {
        var colour = FindColour(cell) is { } own ? $" {Colour}=\"{own}\"" : "";
        return cell.HasAttribute(Omit) ? $"{colour} {Omit}=\"\"" : colour;
    }

    /// <summary>The kind, unit, source and colours of each chart in a cleaned body, as one line each.</summary>
    public static List<string> ListSettings(string body) =>
        [
            .. Chart()
                .Matches(body)
                .Select(chart => Setting().Matches(chart.Value).Select(Describe))
                .Select(settings => string.Join(", ", settings)),
        ];

    private static string Describe(Match setting) =>
        WebUtility.HtmlDecode($"{setting.Groups["name"].Value} {setting.Groups["value"].Value}").Trim();

    /// <summary>A cleaned body with ordinary tables in the place of its charts.</summary>
    /// <param name="body">The body.</param>
    /// <param name="writeNote">Writes the HTML that follows a table, from its unit and its source.</param>
    public static string ToTables(string body, Func<string?, string?, string> writeNote)
    {
        if (!body.Contains(Start, StringComparison.Ordinal))
            return body;
        return Chart()
            .Replace(body, chart =>
            {
                var rows = CellAttributes().Replace(chart.Groups["rows"].Value, "$1");
                return "<table>" + rows + writeNote(Decode(chart.Groups["unit"]), Decode(chart.Groups["source"]));
            });

        static string? Decode(Group value) => value.Success ? WebUtility.HtmlDecode(value.Value) : null;
    }

    // The cleaner writes the attributes in this order, and no table within a table.
    [GeneratedRegex(
        $"{Start}\"\\w+\"(?: {Unit}=\"(?<unit>[^\"]*)\")?(?: {Source}=\"(?<source>[^\"]*)\")?>(?<rows>.*?</table>)",
        RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Chart();

    [GeneratedRegex(" data-(?<name>\\w+)=\"(?<value>[^\"]*)\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Setting();

    [GeneratedRegex(
        $"(<t[hd](?: \\w+=\"\\d+\")*)(?: (?:{Colour}|{Omit})=\"[^\"]*\")+",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CellAttributes();
}
