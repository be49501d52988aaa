using System.Globalization;

namespace Broadsheet.Newsroom.Planning;

/// <summary>The choices in the calendar's URL. A value that it does not know counts as the default.</summary>
/// <param name="View"><c>week</c>, <c>month</c> or <c>list</c>.</param>
/// <param name="Day">A day of the week or month, or the first of the list; null for today.</param>
public sealed record CalendarQuery(string View, DateOnly? Day)
{
    public const string Path = "/newsroom/calendar";

    private const int WeekDays = 7;

    public static IReadOnlyList<string> Views { get; } = ["week", "month", "list"];

    public static IReadOnlyList<string> Groupings { get; } = ["section", "person"];

    /// <summary>Path of the only section to show, with its subsections.</summary>
    public string? Section { get; init; }

    /// <summary>Id of the only person to show.</summary>
    public string? Person { get; init; }

    /// <summary>One of <see cref="Groupings"/>, by which each day is divided; null for the order of time.</summary>
    public string? By { get; init; }

    public static CalendarQuery Parse(IQueryCollection query) =>
        new(Views.FirstOrDefault(view => view == query["view"]) ?? Views[0], PlanRules.ParseDay(query["day"]))
        {
            Section = Read(query, "section"),
            Person = Read(query, "person"),
            By = Groupings.FirstOrDefault(grouping => grouping == query["by"]),
        };

    /// <summary>The URL with these choices, of the calendar or of a path below it.</summary>
    public string ToUrl(string below = "")
    {
        var values = new Dictionary<string, string?>
        {
            ["view"] = View,
            ["day"] = Day is { } day ? PlanRules.Format(day) : null,
            ["section"] = Section,
            ["person"] = Person,
            ["by"] = By,
        };
        return Path + below + QueryString.Create(values.Where(value => value.Value is not null));
    }

    /// <summary>The first day of the view, and the one after its last. Months follow the culture's calendar.</summary>
    public (DateOnly Since, DateOnly Before) GetPeriod(DateOnly today, CultureInfo culture)
    {
        var day = Day ?? today;
        if (View != "month")
        {
            var start = View == "list" ? day : BeginWeek(day, culture);
            return (start, start.AddDays(WeekDays));
        }
        var calendar = culture.DateTimeFormat.Calendar;
        var time = day.ToDateTime(TimeOnly.MinValue);
        var first = day.AddDays(1 - calendar.GetDayOfMonth(time));
        return (first, first.AddDays(calendar.GetDaysInMonth(calendar.GetYear(time), calendar.GetMonth(time))));
    }

    public static DateOnly BeginWeek(DateOnly day, CultureInfo culture)
    {
        // The newsroom's English writes dates as Britain does.
        var first = culture.Name == "en" ? DayOfWeek.Monday : culture.DateTimeFormat.FirstDayOfWeek;
        return day.AddDays(-((day.DayOfWeek - first + WeekDays) % WeekDays));
    }

    private static string? Read(IQueryCollection query, string name) =>
        query[name].ToString() is { Length: > 0 } value ? value : null;
}
