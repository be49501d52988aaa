using System.Globalization;
using System.Text;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Times without an offset are in the publication's zone, unless their source has one.</summary>
public sealed class PublicationZoneTests
{
    [Theory]
    [InlineData("Asia/Tokyo", "2026-05-04T10:00:00", "2026-05-04 01:00:00Z")]
    [InlineData("Asia/Tokyo", "2026-05-04T10:00:00Z", "2026-05-04 10:00:00Z")]
    [InlineData("Asia/Tokyo", "Mon, 04 May 2026 10:00:00 GMT", "2026-05-04 10:00:00Z")]
    [InlineData("Asia/Tokyo", "0001-01-01T00:00:00", "0001-01-01 00:00:00Z")]
    [InlineData("America/New_York", "2026-05-04", "2026-05-04 04:00:00Z")]
    public void A_date_is_in_the_zone_unless_it_names_one(string zone, string text, string expected) =>
        Assert.Equal(expected, Format(PublicationZone.Assume(zone, () => DateParser.Parse(text))));

    [Theory]
    [InlineData("Europe/Berlin", "Lowmere Wire", "2026-05-04 10:00", "2026-05-04 08:00:00Z")]
    [InlineData("Europe/Berlin", "Lowmere Wire", "2026-10-25 02:30", "2026-10-25 01:30:00Z")]
    [InlineData("Europe/Berlin", "AP", "2026-05-04 10:00", "2026-05-04 14:00:00Z")]
    [InlineData("Asia/Kolkata", "Lowmere Wire", "2026-05-04 10:00 IST", "2026-05-04 09:00:00Z")]
    [InlineData("UTC", "Lowmere Wire", "2026-05-04 10:00", "2026-05-04 22:00:00Z")]
    public void An_embargo_ends_in_the_zone_of_its_agency_or_the_publication(
        string zone,
        string source,
        string time,
        string expected
    )
    {
        var item = $$"""{"uri":"u","source":"{{source}}","headline":"Prize won","body_text":"She won.",FIELD}""";
        var withField = item.Replace("FIELD", $"\"embargoed\":\"{time}\"");
        var withNotice = item.Replace("FIELD", $"\"usageterms\":\"EMBARGOED UNTIL {time}\"");

        Assert.Equal(expected, Format(PublicationZone.Assume(zone, () => WireSample.ReadSingle(withField)).Embargo));
        var ofNotice = PublicationZone.Assume(zone, () =>
            char.IsLetter(time[^1])
                ? WireSample.ReadSingle(withNotice).Embargo
                : WireSample.ReadSuggestedTime(withNotice)
        );
        Assert.Equal(expected, Format(ofNotice));
    }

    [Fact]
    public void The_GMT_fields_of_WordPress_stay_in_UTC()
    {
        var posts = Encoding.UTF8.GetBytes(
            """
            [{"id":1,"link":"https://paper.example/1","date_gmt":"2026-05-04T10:00:00",
            "title":{"rendered":"Prize won"},"content":{"rendered":"<p>She won.</p>"}}]
            """
        );
        var feed = PublicationZone.Assume("Asia/Tokyo", () =>
            AgencyDocument.ReadFeedOrAgency(posts, null, new Uri("https://paper.example/"))
        );
        Assert.Equal("2026-05-04 10:00:00Z", Format(feed.Value!.Items[0].FirstPublished));
    }

    private static string? Format(DateTimeOffset? time) => time?.ToString("u", CultureInfo.InvariantCulture);
}
