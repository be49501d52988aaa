using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Feeds;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Items of a polled feed that nobody may see yet, or any more.</summary>
public sealed class HeldFeedItemTests
{
    private static ParsedFeed Read(string xml)
    {
        var feed = AgencyDocument.ReadFeedOrAgency(
            Encoding.UTF8.GetBytes(xml),
            "application/xml",
            new Uri("https://mill.example/feed")
        );
        Assert.True(feed.Ok, feed.Problem?.Detail);
        return feed.Value with { Items = [.. feed.Value.Items.Select(item => item.Decide())] };
    }

    private static ParsedFeed ReadRss(string item) =>
        Read($"<rss version='2.0'><channel><title>Mill</title><item><guid>1</guid>{item}</item></channel></rss>");

    [Theory]
    [InlineData(
        "<title>A</title><description>&lt;p>EMBARGOED UNTIL 0600 GMT, 4 MAY 2031&lt;/p>&lt;p>It.&lt;/p></description>"
    )]
    [InlineData(
        "<title>A</title><description>&lt;p>For release: May 4, 2031, 2 a.m. EDT&lt;/p>&lt;p>It.&lt;/p></description>"
    )]
    [InlineData(
        "<title>A</title><description>Turns.</description><prism:embargoDate>2031-05-04T06:00:00Z</prism:embargoDate>"
    )]
    public void An_item_under_embargo_appears_at_its_end(string item)
    {
        var draft = Assert.Single(ReadRss(item).Items);
        Assert.Equal(new DateTimeOffset(2031, 5, 4, 6, 0, 0, TimeSpan.Zero), draft.Embargo);
        Assert.DoesNotContain("2031", draft.Body);
    }

    [Theory]
    [InlineData("<title>EMBARGOED until the speech: Report</title>")]
    [InlineData("<title>Report</title><embargo>when she speaks</embargo>")]
    [InlineData("<title>Report</title><description>Embargo: Friday 10:00</description>")]
    [InlineData("<title>Report</title><description>Do not publish before Friday noon</description>")]
    public void An_embargo_that_cannot_be_read_goes_to_review(string item) =>
        Assert.Single(Assert.Single(ReadRss(item).Items).Doubts);

    [Theory]
    [InlineData("<title>Report</title><media:status state='deleted'/>", "deleted at its source")]
    public void An_item_that_its_source_holds_is_left_out_with_a_reason(string item, string reason)
    {
        var feed = ReadRss(item + "<description>It turns.</description>");
        Assert.Empty(feed.Items);
        Assert.Contains(reason, Assert.Single(feed.Dropped));
    }

    [Theory]
    [InlineData("Embargo on fish lifted")]
    [InlineData("Embargo 1962: how an island lived")]
    [InlineData("The film is for release in May")]
    public void News_of_other_embargoes_and_releases_are_read(string title) =>
        Assert.Null(Assert.Single(ReadRss($"<title>{title}</title><embargo/>").Items).Embargo);

    [Fact]
    public void A_draft_is_left_out_and_a_deleted_entry_withdrawn()
    {
        var feed = Read(
            """
            <feed xmlns="http://www.w3.org/2005/Atom" xmlns:app="http://www.w3.org/2007/app"><title>Mill</title>
            <entry><id>tag:mill:1</id><title>A</title><app:control><app:draft>yes</app:draft></app:control></entry>
            <at:deleted-entry ref="tag:mill:2" when="2026-05-03T10:00:00Z"/>
            </feed>
            """
        );
        Assert.Contains("draft", Assert.Single(feed.Dropped));
        var deleted = Assert.Single(feed.Items);
        Assert.Equal(("tag:mill:2", ArticleStatus.Withdrawn), (deleted.Guid, deleted.Status));
    }

    [Theory]
    [InlineData("post", 1)]
    [InlineData("video", 1)]
    [InlineData("comment", 0)]
    [InlineData("template", 0)]
    public void Only_the_posts_of_an_exported_blog_are_articles(string kind, int count) =>
        Assert.Equal(
            count,
            Read(
                "<feed xmlns='http://www.w3.org/2005/Atom'><entry><title>Mill</title>"
                    + $"<category scheme='http://blog.example/g#kind' term='http://blog.example/kind#{kind}'/>"
                    + "</entry></feed>"
            ).Items.Count
        );
}
