using System.Globalization;
using System.Text;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Ends of embargoes, and the zones of times: what is not understood in full holds the article.</summary>
public sealed class EmbargoParserTests
{
    [Theory]
    [InlineData("2026-05-04T06:00:00Z", "2026-05-04T06:00:00Z")]
    [InlineData("2026-05-04T0600Z", "2026-05-04T06:00:00Z")]
    [InlineData("20260504T060000+0200", "2026-05-04T04:00:00Z")]
    [InlineData("2026-05-04T06:00:00.123-05:00", "2026-05-04T11:00:00.123Z")]
    [InlineData("2026-05-04T06:00:00.9990001Z", "2026-05-04T06:00:01Z")]
    [InlineData("Mon, 04 May 2026 06:00:00 GMT", "2026-05-04T06:00:00Z")]
    [InlineData("0001 GMT, Monday 4 May 2026", "2026-05-04T00:01:00Z")]
    [InlineData("May 4, 2026, 6 am EDT", "2026-05-04T10:00:00Z")]
    [InlineData("4. Mai 2026, 06.00 Uhr MESZ", "2026-05-04T04:00:00Z")]
    // Without a zone, and with one of two meanings, the later moment counts.
    [InlineData("2026-05-04T06:00:00", "2026-05-04T18:00:00Z")]
    [InlineData("2026-05-04T06:00:00 IST", "2026-05-04T05:00:00Z")]
    public void The_end_of_an_embargo_is_never_earlier_than_it_says(string text, string time)
    {
        var end = EmbargoParser.Parse(text);
        Assert.Equal(DateTimeOffset.Parse(time, CultureInfo.InvariantCulture), end);
    }

    [Theory]
    [InlineData("EMBARGOED UNTIL 08:00 HRS UTC MONDAY 4 MAY 2026")]
    [InlineData("Embargo: 9 am BST on 4 May")]
    [InlineData("Embargoed until Monday 4 May at 09.00 UK time")]
    [InlineData("EMBARGO TO 0800Z MAY 4")]
    [InlineData("Embargoed until 4 a.m. US Eastern Time, May 4, 2026")]
    [InlineData("FOR RELEASE: Monday, May 4, 2026, 4 a.m. EDT")]
    [InlineData("Not for publication or broadcast before 0800 GMT on Monday 4th May 2026")]
    [InlineData("Sperrfrist bis Montag, 4. Mai, 10.00 Uhr MESZ")]
    [InlineData("Sperrfrist: 04.05.26 - 10:00 MESZ")]
    [InlineData("Frei ab: 4. Mai 2026, 10 Uhr MESZ")]
    [InlineData("SOUS EMBARGO JUSQU'AU 4 MAI 2026 A 10H CEST")]
    [InlineData("EMBARGO HASTA LAS 10.00 HORAS CEST DEL 4 DE MAYO DE 2026")]
    [InlineData("Julkaisuvapaa 4.5.2026 klo 11.00 EEST")]
    [InlineData("Эмбарго до 11:00 MSK 4 мая 2026")]
    [InlineData("【解禁日時】2026年5月4日17時00分 JST")]
    public void A_notice_is_read_in_the_forms_that_offices_use(string notice)
    {
        var read = EmbargoNotice.Read(notice, new DateTimeOffset(2026, 5, 1, 9, 0, 0, TimeSpan.Zero));
        Assert.True(read?.IsAboutText);
        var end = read!.End;
        Assert.Equal(new DateTimeOffset(2026, 5, 4, 8, 0, 0, TimeSpan.Zero), end);
    }

    [Theory]
    [InlineData("EMBARGOED: check against delivery")]
    [InlineData("Embargo 15:00 CET / 14:00 GMT 4 May 2026")]
    // The time is not the year.
    [InlineData("EMBARGOED UNTIL 4 MAY 2000")]
    [InlineData("HFR Monday")]
    public void A_notice_that_is_not_understood_has_no_end(string notice)
    {
        Assert.True(EmbargoNotice.Find(notice, out var end));
        Assert.Null(end);
    }

    [Theory]
    [InlineData("")]
    [InlineData("HOLD")]
    [InlineData("Friday noon")]
    [InlineData("2026-02-31T06:00:00Z")]
    [InlineData("2026-05-04T26:00:00Z")]
    [InlineData("2026-05-04T06:00:00 XYZ")]
    [InlineData("2026-05-04 after the speech")]
    [InlineData("05/04/2026 06:00")]
    [InlineData("until 2026")]
    [InlineData("tomorrow, 06:00 GMT")]
    public void An_embargo_that_is_not_understood_is_a_doubt(string text)
    {
        var draft = new ArticleDraft().AddEmbargo("embargoed", text);
        Assert.StartsWith("embargoed: ", Assert.Single(draft.Doubts));
        Assert.Null(draft.Embargo);
    }

    [Fact]
    public void No_value_is_no_embargo() =>
        Assert.Equal(new ArticleDraft(), new ArticleDraft().AddEmbargo("embargoed", text: null));

    [Theory]
    [InlineData("2026-05-05", "UTC", "2026-05-05T00:00:00Z")]
    [InlineData("2026-05-05", "Asia/Tokyo", "2026-05-04T15:00:00Z")]
    [InlineData("2026-05-05T06:00:00", "America/New_York", "2026-05-05T10:00:00Z")]
    [InlineData("2026-05-05T06:00:00Z", "America/New_York", "2026-05-05T06:00:00Z")]
    [InlineData("5 May 2026, 06:00 IST", "Europe/Dublin", "2026-05-05T05:00:00Z")]
    // The clocks show 01:30 twice; the second is meant.
    [InlineData("2026-10-25T01:30", "Europe/London", "2026-10-25T01:30:00Z")]
    [InlineData("2026-10-25T01:30", "Europe/Dublin", "2026-10-25T01:30:00Z")]
    public void A_date_in_an_article_of_our_own_is_one_of_the_publication(string embargo, string zone, string time)
    {
        var json = Encoding.UTF8.GetBytes($$"""{"headline":"Prize","embargo":"{{embargo}}"}""");
        var expected = DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
        Assert.Equal(expected, ArticleRequest.Parse(json, zone).Value?.Embargo);
        foreach (var name in new[] { "a.json", "a.ndjson" })
            Assert.Equal(expected, ArticleFile.ReadDocument(name, json, zone).Value?.Items[0].Embargo);
    }

    [Fact]
    public void A_date_in_a_document_of_unknown_origin_is_over_when_it_is_over_everywhere() =>
        Assert.Equal(
            new DateTimeOffset(2026, 5, 5, 12, 0, 0, TimeSpan.Zero),
            ArticleFile
                .ReadDocument(
                    "a.json",
                    """{"uri":"1","type":"text","headline":"X","embargoed":"2026-05-05","body_text":"Y"}"""u8.ToArray(),
                    "Asia/Tokyo"
                )
                .Value?.Items[0]
                .Embargo
        );

    [Theory]
    [InlineData("https://news.example.ie/feed", "Sun, 03 May 2026 10:00:00 IST", 9)]
    [InlineData("https://news.example.in/feed", "Sun, 03 May 2026 10:30:00 IST", 5)]
    [InlineData("https://news.example.co.il/feed", "Sun, 03 May 2026 10:00:00 IST", 8)]
    [InlineData("https://news.example.cn/feed", "Sun, 03 May 2026 10:00:00 CST", 2)]
    [InlineData("https://news.example.com/feed", "Sun, 03 May 2026 10:00:00 CST", 16)]
    [InlineData("https://news.example.de/feed", "Sun, 03 May 2026 10:00:00", 8)]
    [InlineData("https://news.example.com/feed", "Sun, 03 May 2026 10:00:00", 10)]
    public void The_place_of_a_source_decides_what_a_time_means(string address, string text, int hour) =>
        Assert.Equal(
            hour,
            SourcePlace.Assume(SourcePlace.Find(new Uri(address), null), () =>
                DateParser.Parse(text)!.Value.UtcDateTime.Hour
            )
        );

    [Fact]
    public void An_unknown_zone_is_not_taken_for_UTC() =>
        Assert.Null(DateParser.Parse("Sun, 03 May 2026 10:00:00 XQZT"));
}
