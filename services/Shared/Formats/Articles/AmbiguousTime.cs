using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Articles;

/// <summary>Sets a limit to a time that is too unclear for an embargo, such as <c>04/05/2020 10:00</c>.</summary>
internal static partial class AmbiguousTime
{
    private const int MaxLength = 200;

    // The distance between the first and the last time zone.
    private static readonly TimeSpan ZoneRange = TimeSpan.FromHours(26);

    /// <summary>The latest moment that a text can mean; null if it may mean any.</summary>
    public static DateTimeOffset? FindLatest(string text)
    {
        if (text.Length > MaxLength)
            return null;
        // Seconds or milliseconds since 1970.
        if (text.Length is 10 or 13 && text.All(char.IsAsciiDigit))
            return DateTimeOffset.FromUnixTimeSeconds(long.Parse(text[..10], CultureInfo.InvariantCulture));

        var local = ZoneName().Replace(text, "");
        var margin = local == text ? TimeSpan.Zero : ZoneRange;
        return ListReadings(local).Max(reading => EmbargoParser.Parse(reading)) + margin;
    }

    private static IEnumerable<string> ListReadings(string text)
    {
        var date = NumericDate().Match(text);
        if (!date.Success)
            return [YearAfterTime().Replace(text, "${year} ${time}")];

        var parts = date.Groups["part"].Captures.Select(part => part.Value.PadLeft(2, '0')).ToList();
        return
        [
            Rewrite(parts[2], parts[1], parts[0]),
            Rewrite(parts[2], parts[0], parts[1]),
            Rewrite(parts[0], parts[1], parts[2]),
        ];

        string Rewrite(string year, string month, string day)
        {
            var century = year.Length == 2 ? "20" : "";
            return text.Remove(date.Index, date.Length).Insert(date.Index, $"{century}{year}-{month}-{day}");
        }
    }

    [GeneratedRegex(
        @"(?<!\d)(?<part>\d{1,4})[-/.](?<part>\d{1,2})[-/.](?<part>\d{1,4})(?!\d)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex NumericDate();

    // C and Java write "Mon May 4 10:00:00 UTC 2020".
    [GeneratedRegex(
        @"(?<time>\d\d:\d\d:\d\d(?: \S{1,6})?) (?<year>\d{4})\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex YearAfterTime();

    // "Europe/Berlin", or JavaScript's "(Central European Summer Time)".
    [GeneratedRegex(
        @"\b[A-Z][a-z]{2,9}/[A-Z][A-Za-z_/]{2,30}|\([A-Za-z ]{1,40} Time\)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ZoneName();
}
