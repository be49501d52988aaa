using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Audience.Lists;

/// <summary>Reads the times of one column. A time without an offset is UTC.</summary>
internal sealed class TimeColumn(IEnumerable<string> cells)
{
    private static readonly CultureInfo[] Orders = [CultureInfo.InvariantCulture, CultureInfo.GetCultureInfo("en-GB")];

    // One 25/12 in the column tells how to read 01/02.
    private readonly CultureInfo[] orders =
    [
        .. Orders.GroupBy(order => cells.Count(cell => Parse(cell, order) is not null)).MaxBy(group => group.Key)!,
    ];

    public static bool IsEmpty(string cell) =>
        string.Concat(cell.Where(char.IsLetterOrDigit)).ToLowerInvariant().Trim('0')
            is ""
                or "null"
                or "na"
                or "nan"
                or "none"
                or "n";

    /// <summary>Null if the cell is no time, or could be two.</summary>
    public DateTimeOffset? Read(string cell)
    {
        var readings = orders.Select(order => Parse(cell, order)).Distinct().ToList();
        return readings is [var only] ? only : null;
    }

    private static DateTimeOffset? Parse(string cell, CultureInfo order)
    {
        // Spreadsheets count days from 1900. The range is that of the years 1990 to 2099.
        if (
            double.TryParse(cell, NumberStyles.AllowDecimalPoint, order, out var days) && days is >= 32_874 and < 73_051
        )
            return new(DateTime.FromOADate(days), TimeSpan.Zero);
        // With dots, the day always comes before the month.
        if (cell.Split('.').Length > 2)
            order = Orders[^1];
        var text = cell.Replace(" UTC", "Z", StringComparison.Ordinal);
        if (!DateTimeOffset.TryParse(text, order, DateTimeStyles.AssumeUniversal, out var time))
            return null;
        // The parser would give a time without a year the current one, and so make an old consent look new.
        var date = text.Split(' ').Where(word => !word.Contains(':') || word.Contains('T'));
        var hasYear = date.Any(word =>
            word.Contains($"{time.Year}", StringComparison.Ordinal) || word.Split('/', '.', '-').Length == 3
        );
        return hasYear ? time.ToUniversalTime().TruncateToMilliseconds() : null;
    }
}
