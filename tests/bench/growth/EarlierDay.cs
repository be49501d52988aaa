using System.Globalization;
using System.Text.RegularExpressions;

namespace Broadsheet.Bench.Growth;

/// <summary>Turns the values of a stored article into those of its copy some days earlier.</summary>
internal sealed partial class EarlierDay(int days)
{
    private readonly string suffix = days.ToString("D4", CultureInfo.InvariantCulture);
    private readonly Dictionary<string, string> dates = [];

    /// <summary>Shifts a time in milliseconds.</summary>
    public long Shift(long time) => time - days * TimeSpan.MillisecondsPerDay;

    /// <summary>Replaces the article's id, and shifts the dates in times and paths.</summary>
    public string Shift(string text, string id) =>
        Date().Replace(text, date => ShiftDate(date.Value)).Replace(id, id[..^4] + suffix, StringComparison.Ordinal);

    /// <summary>Prints every hundredth day.</summary>
    public void ReportProgress(string table)
    {
        if (days % 100 == 0)
            Console.WriteLine($"{table}: {days} days");
    }

    private string ShiftDate(string date)
    {
        if (dates.TryGetValue(date, out var shifted))
            return shifted;
        var (format, culture) = (date[4] == '/' ? "yyyy/MM/dd" : "yyyy-MM-dd", CultureInfo.InvariantCulture);
        return dates[date] = DateOnly.ParseExact(date, format, culture).AddDays(-days).ToString(format, culture);
    }

    [GeneratedRegex("2[0-9]{3}[-/][01][0-9][-/][0-3][0-9]", RegexOptions.None, 10_000)]
    private static partial Regex Date();
}
