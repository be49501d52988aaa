using System.Globalization;
using Broadsheet.Audience.Sendings;
using Broadsheet.Site.Newsletters;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>Digests keep their hour on the publication's clock.</summary>
public sealed class DigestScheduleTests
{
    [Theory]
    [InlineData(DigestFrequency.Daily, 7, "2027-01-05T06:00Z", "2027-01-05T06:00Z")]
    [InlineData(DigestFrequency.Daily, 7, "2027-07-05T04:59Z", "2027-07-04T05:00Z")]
    [InlineData(DigestFrequency.Daily, 2, "2027-03-28T12:00Z", "2027-03-28T01:00Z")]
    [InlineData(DigestFrequency.Daily, 2, "2027-10-31T12:00Z", "2027-10-31T01:00Z")]
    [InlineData(DigestFrequency.Weekly, 0, "2027-01-07T23:30Z", "2027-01-07T23:00Z")]
    [InlineData(DigestFrequency.Weekly, 7, "2027-01-08T05:00Z", "2027-01-01T06:00Z")]
    public void The_latest_digest_follows_the_zone_and_its_changes(
        DigestFrequency digest,
        int hour,
        string now,
        string expected
    )
    {
        var newsletter = new NewsletterOptions
        {
            Digest = digest,
            Hour = hour,
            Day = DayOfWeek.Friday,
        };

        var latest = DigestSchedule.FindLatest(
            newsletter,
            TimeZoneInfo.FindSystemTimeZoneById("Europe/Paris"),
            Parse(now)
        );

        Assert.Equal(Parse(expected), latest);
    }

    private static DateTimeOffset Parse(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
}
