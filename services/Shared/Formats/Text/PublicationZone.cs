namespace Broadsheet.Formats.Text;

/// <summary>
/// The publication's time zone, for times of which neither the document nor its <see cref="SourcePlace"/> gives one.
/// It holds for one call on one thread. It says nothing about the sender's country, so it explains no abbreviation.
/// </summary>
public static class PublicationZone
{
    [ThreadStatic]
    private static TimeZoneInfo? current;

    /// <summary>The zone on this thread; null if it is UTC, which stands where nobody chose one.</summary>
    internal static TimeZoneInfo? Current => current;

    /// <summary>Reads a document for a publication in a zone, such as <c>Europe/Paris</c>.</summary>
    public static T Assume<T>(string? timeZone, Func<T> read)
    {
        var outer = current;
        current = SourcePlace.FindByTimeZone(timeZone)?.Zone;
        try
        {
            return read();
        }
        finally
        {
            current = outer;
        }
    }

    /// <summary>The start of a day in the zone, so that pages show a date without a time as that day.</summary>
    internal static DateTimeOffset GetStartOfDay(DateTime day) =>
        new(day, current is null || day.Year == 1 ? TimeSpan.Zero : current.GetUtcOffset(day));
}
