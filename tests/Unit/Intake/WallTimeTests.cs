using Broadsheet.Contracts;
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
}
