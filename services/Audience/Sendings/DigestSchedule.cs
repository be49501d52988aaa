using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Sendings;

/// <summary>The times of a newsletter's digests.</summary>
internal static class DigestSchedule
{
    /// <summary>A story that comes out this long after its date is no news. Nor is a longer gap made up.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromDays(7);

    /// <summary>The time of the latest digest that is not after <paramref name="now"/>.</summary>
    public static DateTimeOffset FindLatest(NewsletterOptions newsletter, TimeZoneInfo zone, DateTimeOffset now)
    {
        for (var day = TimeZoneInfo.ConvertTime(now, zone).Date; ; day = day.AddDays(-1))
        {
            // An hour that daylight saving time skips has the offset of standard time, which moves it on by one.
            var local = day.AddHours(newsletter.Hour);
            var time = new DateTimeOffset(local, zone.GetUtcOffset(local));
            if (time <= now && (newsletter.Digest != DigestFrequency.Weekly || day.DayOfWeek == newsletter.Day))
                return time;
        }
    }

    /// <summary>
    /// The time from which a digest takes stories. It overlaps the last digest, for a story that was not yet stored
    /// then, and for a day of 25 hours.
    /// </summary>
    public static DateTimeOffset GetStart(NewsletterOptions newsletter, DateTimeOffset end, DateTimeOffset? last = null)
    {
        var usual = end.AddDays(newsletter.Digest == DigestFrequency.Weekly ? -7 : -1);
        return (last >= usual - MaxDelay ? last.Value : usual).AddHours(-2);
    }
}
