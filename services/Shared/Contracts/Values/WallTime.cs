using System.Globalization;

namespace Broadsheet.Contracts;

/// <summary>Reads times that the desk enters: with an offset, or in the site's time zone.</summary>
public static class WallTime
{
    /// <summary>
    /// Reads a time; null if it is not one. If the clocks skip the time, it is an hour later. If they show it twice, it
    /// is the first one.
    /// </summary>
    public static DateTimeOffset? Parse(string text, TimeZoneInfo zone)
    {
        // 05/06/2027 is May or June, so a date must begin with its year or name its month.
        var isUnambiguous =
            text.TrimStart().TakeWhile(char.IsAsciiDigit).Count() == 4
            || CultureInfo.InvariantCulture.DateTimeFormat.AbbreviatedMonthNames.Any(month =>
                month.Length > 0 && text.Contains(month, StringComparison.OrdinalIgnoreCase)
            );
        if (
            !isUnambiguous
            || !DateTime.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind, out var time)
        )
            return null;
        if (time.Kind != DateTimeKind.Unspecified)
            return new DateTimeOffset(time).ToUniversalTime().TruncateToMilliseconds();
        // For a skipped time, the zone gives the offset from before the change.
        var offset = zone.IsAmbiguousTime(time) ? zone.GetAmbiguousTimeOffsets(time).Max() : zone.GetUtcOffset(time);
        var local = time.Ticks - offset.Ticks;
        return local < DateTime.MinValue.Ticks || local > DateTime.MaxValue.Ticks
            ? null
            : new DateTimeOffset(local, TimeSpan.Zero).TruncateToMilliseconds();
    }
}
