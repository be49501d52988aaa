using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Reads;
using Broadsheet.Site;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Reads;

/// <summary>A gateway's counts by the day in the publication's zone.</summary>
public sealed class DailyReadCounterTests
{
    [Theory]
    [InlineData("Asia/Kathmandu", "2026-05-03T18:15:00Z", "2026-05-04")]
    [InlineData("America/Los_Angeles", "2026-05-04T07:00:00Z", "2026-05-04")]
    [InlineData("Europe/Berlin", "2026-10-25T23:00:00Z", "2026-10-26")]
    public void A_day_ends_at_midnight_in_the_zone_and_is_reported_until_the_next_one_ends(
        string zone,
        string midnight,
        string next
    )
    {
        var time = new FakeTimeProvider(DateTimeOffset.Parse(midnight, CultureInfo.InvariantCulture).AddSeconds(-1));
        var counter = new DailyReadCounter(Options.Create(new SiteOptions { TimeZone = zone }), time);
        var day = DateOnly.Parse(next, CultureInfo.InvariantCulture);
        counter.Count("ferry");
        time.Advance(TimeSpan.FromSeconds(1));
        Parallel.For(0, 1_000, _ => counter.Count("ferry"));

        Assert.Equal(
            [(day.AddDays(-1), 1, 1), (day, 1_000, 1_000)],
            counter.Report().Select(one => (one.Day, one.Total, one.Requests["ferry"])).Order()
        );
        time.Advance(TimeSpan.FromDays(1));
        Assert.Equal(day, Assert.Single(counter.Report()).Day);
    }

    [Fact]
    public void A_crawler_counts_in_the_total_and_does_not_push_the_most_read_out()
    {
        var counter = new DailyReadCounter(Options.Create(new SiteOptions()), new FakeTimeProvider());
        for (var round = 0; round < 2; round++)
        {
            counter.Count("ferry");
            counter.Count("ferry");
            for (var number = 0; number < 60_000; number++)
                counter.Count($"{round}-{number}");
            counter.Report();
        }
        var day = Assert.Single(counter.Report());
        Assert.Equal((120_004, 4, DailyReads.MaxArticles), (day.Total, day.Requests["ferry"], day.Requests.Count));
    }
}
