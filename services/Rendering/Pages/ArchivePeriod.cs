using System.Globalization;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Pages;

/// <summary>A year, a month or a day of the Gregorian calendar. Parts that it does not have are 0.</summary>
internal readonly record struct ArchivePeriod(int Year, int Month = 0, int Day = 0)
{
    private const int FirstYear = 1600;
    private const int LastYear = 2999;

    /// <summary>The path of its archive: <c>/2026/05/04</c>.</summary>
    public string Path =>
        string.Create(CultureInfo.InvariantCulture, $"/{Year}/{Month:00}/{Day:00}")[
            ..(
                Month == 0 ? 5
                : Day == 0 ? 8
                : 11
            )
        ];

    public DateTime Start => new(Year, Math.Max(Month, 1), Math.Max(Day, 1));

    public DateTime End =>
        Month == 0 ? Start.AddYears(1)
        : Day == 0 ? Start.AddMonths(1)
        : Start.AddDays(1);

    /// <summary>Reads a key of <see cref="FormerUrl"/>: its own path, or one that WordPress has for it.</summary>
    public static ArchivePeriod? Parse(string key)
    {
        var (path, parameters) = FormerUrl.Split(key);
        // With numeric permalinks, /archives/2019 is a post, and /archives/date/2019 a year.
        var parts = path.Replace("/archives/date/", "/date/", StringComparison.Ordinal)
            .Split('/', StringSplitOptions.RemoveEmptyEntries)
            .SkipWhile(part => part is "index.php" or "date")
            .ToArray();
        if (parts is [])
            parts = ReadQuery(parameters);
        else if (parameters.Length > 0)
            return null;
        var numbers = Array.ConvertAll(parts, part =>
            int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0
        );
        return numbers is not [>= FirstYear and <= LastYear and var year, .. var rest]
            ? null
            : rest switch
            {
                [] => new(year),
                [>= 1 and <= 12 and var month] => new(year, month),
                [>= 1 and <= 12 and var month, >= 1 and var day] when day <= DateTime.DaysInMonth(year, month) => new(
                    year,
                    month,
                    day
                ),
                _ => null,
            };
    }

    // WordPress takes m=20260504, or year=2026&monthnum=5&day=4.
    private static string[] ReadQuery(string[] parameters)
    {
        if (FindValue("m=") is { Length: >= 4 } date)
            return [date[..4], .. date[4..].Chunk(2).Select(part => new string(part))];
        string?[] values = [FindValue("year="), FindValue("monthnum="), FindValue("day=")];
        return [.. values.TakeWhile(value => value is not null).OfType<string>()];

        string? FindValue(string start) =>
            Array.Find(parameters, one => one.StartsWith(start, StringComparison.Ordinal))?[start.Length..];
    }

    /// <summary>The year of a month, or the year and the month of a day.</summary>
    public IEnumerable<ArchivePeriod> ListParents() =>
        Month == 0 ? []
        : Day == 0 ? [new(Year)]
        : [new(Year), new(Year, Month)];

    /// <summary>The months of a year, or the days of a month.</summary>
    public IEnumerable<ArchivePeriod> ListParts()
    {
        var whole = this;
        return Day > 0
            ? []
            : Enumerable
                .Range(1, Month == 0 ? 12 : DateTime.DaysInMonth(Year, Month))
                .Select(number => whole.Month == 0 ? whole with { Month = number } : whole with { Day = number });
    }
}
