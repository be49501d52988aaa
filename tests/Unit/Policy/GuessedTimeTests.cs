using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Tests.Unit.Formats;
using Xunit;

namespace Broadsheet.Tests.Unit.Policy;

/// <summary>Only a stated time schedules a story. Now is 3 May 2026, 15:00 UTC, and the site is in Lisbon.</summary>
public sealed class GuessedTimeTests
{
    [Theory]
    [InlineData("EMBARGOED UNTIL THURSDAY 7 MAY 2026", "2026-05-07T22:59Z")]
    [InlineData("Embargoed until 9:30 a.m., 7 May 2026", "2026-05-07T08:30Z")]
    [InlineData("Embargoed until 7 May 2026 GMT", "2026-05-07T23:59Z")]
    [InlineData("Embargoed until 09:30 GMT, Friday 7 May 2026", "2026-05-07T09:30Z")]
    [InlineData("EMBARGOED UNTIL 3 MAY 2026", "2026-05-03T22:59Z")]
    // Our reading has passed, but the sender's zone may be later.
    [InlineData("Embargoed until 14:00, 3 May 2026", "2026-05-03T13:00Z")]
    public void A_notice_that_is_not_exact_waits_with_our_reading_and_stays_in_the_text(string notice, string reading)
    {
        var draft = Decide(
            new() { Headline = "Quay opens", Body = $"<p>{notice}</p><p>18:00 GMT</p><p>It opens.</p>" }
        );

        Assert.Null(draft.Embargo);
        Assert.Equal(DateTimeOffset.Parse(reading), draft.SuggestedTime);
        Assert.Contains(notice, Assert.Single(draft.Doubts));
        Assert.Contains(notice, draft.Body);
    }

    [Theory]
    [InlineData("Embargoed until 09:30 GMT, 7 May 2026")]
    [InlineData("Embargoed until 24:00 GMT on Thursday, 7 May 2026")]
    [InlineData("Embargoed until 7 May 2019")]
    public void A_notice_that_is_exact_or_long_past_needs_no_editor(string notice) =>
        Assert.Empty(Decide(new() { Headline = "Quay opens", Body = $"<p>{notice}</p><p>It opens.</p>" }).Doubts);

    [Theory]
    [InlineData("<dcterms:available>2026-06-01T08:00:00Z</dcterms:available>", true)]
    [InlineData("<dcterms:available>2026-06-01T08:00:00Z/2026-07-01T08:00:00Z</dcterms:available>", true)]
    [InlineData("<dcterms:valid>name=Summer; START=2026-06-01T10:00+02:00; scheme=W3C-DTF</dcterms:valid>", true)]
    [InlineData("<media:group><dcterms:valid>start=2026-06-01T08:00Z;</dcterms:valid></media:group>", true)]
    [InlineData("<dcterms:valid>end=2026-06-01T08:00Z; scheme=W3C-DTF</dcterms:valid>", false)]
    [InlineData("<dcterms:available/>", false)]
    public void The_start_of_an_item_s_availability_is_its_embargo(string element, bool hasStart)
    {
        var draft = ReadItem(element);

        Assert.Equal(hasStart ? new DateTimeOffset(2026, 6, 1, 8, 0, 0, TimeSpan.Zero) : null, draft.Embargo);
        Assert.Empty(draft.Doubts);
    }

    [Fact]
    public void An_availability_that_cannot_be_read_waits() =>
        Assert.Single(ReadItem("<dcterms:valid>start=after the vote</dcterms:valid>").Doubts);

    [Theory]
    [InlineData("Mon, 04 May 2026 14:00:00 GMT", false)]
    [InlineData("Mon, 04 May 2026 16:00:00 GMT", true)]
    [InlineData("Sun, 04 May 2036 16:00:00 GMT", true)]
    public void An_item_dated_more_than_a_day_ahead_waits_under_every_policy(string date, bool waits)
    {
        var draft = ReadItem($"<pubDate>{date}</pubDate>");

        Assert.Equal(waits, draft.Doubts.Count > 0);
        Assert.Equal(waits ? DateTimeOffset.Parse(date) : null, draft.SuggestedTime);
    }

    private static ArticleDraft Decide(ArticleDraft draft) =>
        PublicationZone.Assume("Europe/Lisbon", () => draft.Decide());

    private static ArticleDraft ReadItem(string element) =>
        AgencyDocument
            .Read(
                $"""
                <rss version="2.0" xmlns:dcterms="http://purl.org/dc/terms/"
                     xmlns:media="http://search.yahoo.com/mrss/">
                <channel><title>Quay</title><item><title>Quay opens</title><description>It opens.</description>
                {element}</item></channel></rss>
                """
            )
            .Value!.Items.Single()
            .Decide(policy: SourcePolicy.ExplicitOnly);
}
