namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The articles of a list that were first published on one day (UTC). With these counts, newest day first, a list's
/// length and the start of any page are known without a walk through the list.
/// </summary>
/// <param name="Day">Days since 1 January of the year 1.</param>
/// <param name="Count">Number of articles.</param>
/// <param name="Changed">
/// Time at which Storage last stored one of them, in milliseconds since 1970. Only <see cref="ListNames.All"/> has it.
/// </param>
internal readonly record struct DayCount(int Day, int Count, long Changed)
{
    /// <summary>A walk past this many articles is cheaper than reading the counts.</summary>
    public const int MaxWalk = 1_000;

    /// <summary>The last millisecond of the year 9999, counted from 1970.</summary>
    public const long MaxTime = 253_402_300_799_999;

    /// <summary>The day of 1 January 1970.</summary>
    public const int EpochDay = 719_162;

    public static int GetDay(DateTimeOffset time) => (int)(time.UtcTicks / TimeSpan.TicksPerDay);

    /// <summary>The start of a day in milliseconds since 1970.</summary>
    public static long GetStart(int day) => (day - EpochDay) * TimeSpan.MillisecondsPerDay;

    /// <summary>
    /// Turns a number of articles to skip into the end of a day, in milliseconds since 1970, and the number to skip
    /// from there. Null if the list is not that long.
    /// </summary>
    public static (long Until, int Skip)? Locate(IReadOnlyList<DayCount> days, int skip)
    {
        foreach (var day in days)
        {
            if (skip < day.Count)
                return (GetStart(day.Day + 1) - 1, skip);
            skip -= day.Count;
        }
        return null;
    }

    /// <summary>Adds up the days of each month.</summary>
    public static IReadOnlyList<MonthSummary> SumByMonth(IReadOnlyList<DayCount> days) =>
        [
            .. days.GroupBy(day => day.Day + 1 - DateOnly.FromDayNumber(day.Day).Day)
                .Select(month => new MonthSummary(
                    DateTimeOffset.FromUnixTimeMilliseconds(GetStart(month.Key)),
                    month.Sum(day => day.Count),
                    DateTimeOffset.FromUnixTimeMilliseconds(month.Max(day => day.Changed))
                )),
        ];
}
