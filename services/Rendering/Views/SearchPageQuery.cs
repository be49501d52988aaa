using System.Globalization;

namespace Broadsheet.Rendering.Views;

/// <summary>A reader's search query. If <paramref name="AsTyped"/> is true, its spelling is not corrected.</summary>
internal sealed record SearchPageQuery(
    string Words,
    string? Section = null,
    DateOnly? From = null,
    DateOnly? To = null,
    string? Sort = null,
    int Page = 1,
    bool AsTyped = false
)
{
    /// <summary>Names of topics, authors and sections that the browser offers while the reader types.</summary>
    public IReadOnlyList<string> Ideas { get; init; } = [];

    /// <summary>The query string without the page number.</summary>
    public string Query => Format(Day(From), Day(To));

    /// <summary>The search is restricted by section or date.</summary>
    public bool IsNarrowed => Section is not null || From is not null || To is not null;

    /// <summary>Formats a day for forms and addresses.</summary>
    public static string? Day(DateOnly? day) => day?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    /// <summary>The query string for Search, whose bare dates are in UTC. Readers mean the publication's days.</summary>
    public string FormatForSearch(TimeZoneInfo zone) =>
        Format(FormatTime(From, TimeOnly.MinValue, zone), FormatTime(To, TimeOnly.MaxValue, zone));

    private static string? FormatTime(DateOnly? day, TimeOnly time, TimeZoneInfo zone)
    {
        // The first and the last year leave no room for an offset.
        if (day is not { Year: > 1 and < 9999 } date)
            return Day(day);
        var local = date.ToDateTime(time);
        return new DateTimeOffset(local, zone.GetUtcOffset(local)).ToString("O", CultureInfo.InvariantCulture);
    }

    private string Format(string? from, string? to) =>
        "q="
        + Uri.EscapeDataString(Words)
        + Part("section", Section)
        + Part("from", from)
        + Part("to", to)
        + Part("sort", Sort)
        + (AsTyped ? "&correct=no" : "");

    private static string Part(string name, string? value) =>
        value is null ? "" : $"&{name}={Uri.EscapeDataString(value)}";
}
