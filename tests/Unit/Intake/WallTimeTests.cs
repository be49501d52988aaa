using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>Times that the desk gives, over changes of the clocks.</summary>
public sealed class WallTimeTests
{
    [Theory]
    [InlineData("Europe/London", "2027-03-27T06:00", "2027-03-27T06:00:00Z")]
    [InlineData("Europe/London", "2027-03-28T06:00", "2027-03-28T05:00:00Z")]
    [InlineData("Europe/London", "2027-03-28T01:30", "2027-03-28T01:30:00Z")]
    [InlineData("Europe/London", "2027-10-31T01:30", "2027-10-31T00:30:00Z")]
    [InlineData("Europe/London", "2027-10-31T06:00", "2027-10-31T06:00:00Z")]
    [InlineData("Asia/Tehran", "2021-03-21T06:00", "2021-03-21T02:30:00Z")]
    [InlineData("Asia/Tehran", "2021-03-23T06:00", "2021-03-23T01:30:00Z")]
    [InlineData("Asia/Tehran", "2027-03-23T06:00", "2027-03-23T02:30:00Z")]
    [InlineData("Asia/Tehran", "2027-03-23T06:00:00+02:00", "2027-03-23T04:00:00Z")]
    [InlineData("Asia/Tehran", "2027-03-23T06:00:00Z", "2027-03-23T06:00:00Z")]
    [InlineData("Asia/Tehran", "tomorrow", null)]
    [InlineData("UTC", "05/06/2027", null)]
    [InlineData("UTC", "18:00", null)]
    [InlineData("UTC", "5 June 2027 18:00", "2027-06-05T18:00:00Z")]
    [InlineData("UTC", "2027/06/05 18:00", "2027-06-05T18:00:00Z")]
    [InlineData("Asia/Tehran", "0001-01-01T00:00", null)]
    public void A_time_without_an_offset_is_the_wall_clock_of_the_site(string zone, string text, string? expected) =>
        Assert.Equal(
            expected is null ? null : DateTimeOffset.Parse(expected, null),
            WallTime.Parse(text, TimeZoneInfo.FindSystemTimeZoneById(zone))
        );

    [Theory]
    [InlineData("Asia/Tokyo", 3)]
    [InlineData("UTC", 12)]
    public void Every_time_of_a_request_is_in_the_zone_of_the_site(string zone, int hour)
    {
        var json = """{"firstPublished":T,"updated":T,"embargo":T,"liveEnded":T,"notes":[{"time":T}]}""".Replace(
            "T",
            "\"2026-05-03T12:00\""
        );
        var sent = ArticleRequest.Parse(Encoding.UTF8.GetBytes(json), zone).Value!;
        Assert.All([sent.FirstPublished, sent.Updated, sent.Embargo, sent.LiveEnded, sent.Notes![0].Time], time =>
            Assert.Equal(new DateTimeOffset(2026, 5, 3, hour, 0, 0, TimeSpan.Zero), time)
        );
    }
}
