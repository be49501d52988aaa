using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Feeds;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>RSS 1.0 and 0.90, JSON Feed, and feeds that broke off or wrap their text in more than one way.</summary>
public sealed class FeedReaderFormatTests
{
    private static readonly Uri Address = new("https://paper.example/feeds/all");

    static FeedReaderFormatTests() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    private static Result<ParsedFeed> TryRead(string content) =>
        FeedReader.Read(Encoding.UTF8.GetBytes(content), null, Address);

    private static ParsedFeed ReadValid(string content)
    {
        var result = TryRead(content);
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }

    [Fact]
    public void Every_field_of_an_RSS_1_0_item_is_read()
    {
        var feed = ReadValid(
            """
            <?xml version="1.0"?>
            <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#" xmlns="http://purl.org/rss/1.0/" xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:content="http://purl.org/rss/1.0/modules/content/">
              <channel rdf:about="https://paper.example/"><title>Paper</title><link>https://paper.example/</link><description>All of it</description><dc:language>fr</dc:language>
                <items><rdf:Seq><rdf:li rdf:resource="https://paper.example/1"/></rdf:Seq></items></channel>
              <image rdf:about="https://paper.example/i.png"><title>Paper</title></image>
              <item rdf:about="https://paper.example/1"><title>Le pont</title><link>https://paper.example/1</link><description>Ouvert.</description>
                <content:encoded><![CDATA[<p>Le pont est ouvert.</p>]]></content:encoded><dc:creator>Mara Velde</dc:creator><dc:date>2026-05-03T10:00:00+02:00</dc:date><dc:subject>Ponts</dc:subject></item>
            </rdf:RDF>
            """
        );
        Assert.Equal(("Paper", "fr", new Uri("https://paper.example/")), (feed.Title, feed.Language, feed.Home));
        var draft = Assert.Single(feed.Items);
        Assert.Equal(
            ("https://paper.example/1", "Le pont", "https://paper.example/1", "fr"),
            (draft.Guid, draft.Headline, draft.Address, draft.Language)
        );
        Assert.Equal(("Ouvert.", "<p>Le pont est ouvert.</p>"), (draft.Standfirst, draft.Body));
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 8, 0, 0, TimeSpan.Zero), draft.FirstPublished);
        Assert.Equal(("Mara Velde", "Ponts"), (Assert.Single(draft.Bylines), Assert.Single(draft.Topics)));
    }

    [Fact]
    public void RSS_0_90_is_read()
    {
        var feed = ReadValid(
            "<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#' xmlns='http://my.netscape.com/rdf/simple/0.9/'><channel><title>Paper</title></channel><item><title>t</title><link>https://a.example/1</link></item></rdf:RDF>"
        );
        Assert.Equal("Paper", feed.Title);
        Assert.Equal(("t", "https://a.example/1"), (Assert.Single(feed.Items).Headline, feed.Items[0].Address));
    }

    [Fact]
    public void Every_field_of_a_JSON_Feed_1_1_item_is_read()
    {
        var feed = ReadValid(
            """
            {"version": "https://jsonfeed.org/version/1.1", "title": "Paper", "home_page_url": "https://paper.example/", "feed_url": "https://paper.example/feeds/all", "language": "en-GB",
             "description": "All of it", "authors": [{"name": "The desk"}], "hubs": [{"type": "WebSub", "url": "https://hub.example/"}],
             "items": [
               {"id": "1", "url": "https://paper.example/1", "title": "Bridge & tunnel", "content_html": "<p>Long <a href=\"x.html\">text</a>.</p>", "content_text": "Long text.", "summary": "Both open.",
                "image": "https://cdn.example/1.jpg", "banner_image": "https://cdn.example/b.jpg", "date_published": "2026-05-03T10:00:00Z", "date_modified": "2026-05-03T11:00:00+00:00",
                "authors": [{"name": "Mara Velde"}, {"name": "Jonas Eick", "url": "https://j.example/"}], "tags": ["Bridges", "Tunnels"], "language": "en",
                "attachments": [{"url": "https://cdn.example/1.mp4", "mime_type": "video/mp4", "title": "It opens", "duration_in_seconds": 12.5}, {"url": "https://cdn.example/1.mp3", "mime_type": "audio/mpeg"}]},
               {"id": 2, "content_text": "A note < 5.\n\nIts second part.", "external_url": "https://other.example/"}]}
            """
        );
        Assert.Equal(
            ("Paper", "en-GB", new Uri("https://paper.example/"), Address),
            (feed.Title, feed.Language, feed.Home, feed.Self)
        );
        Assert.Equal([new Uri("https://hub.example/")], feed.Hubs);
        var (first, second) = (feed.Items[0], feed.Items[1]);
        Assert.Equal(
            ("1", "Bridge & tunnel", "https://paper.example/1", "en"),
            (first.Guid, first.Headline, first.Address, first.Language)
        );
        Assert.Equal(("Both open.", "<p>Long <a href=\"x.html\">text</a>.</p>"), (first.Standfirst, first.Body));
        Assert.Equal((10, 11), (first.FirstPublished!.Value.Hour, first.Updated!.Value.Hour));
        Assert.Equal(["Mara Velde", "Jonas Eick"], first.Bylines);
        Assert.Equal(["Bridges", "Tunnels"], first.Topics);
        Assert.Equal(
            ["https://cdn.example/1.jpg", "https://cdn.example/b.jpg"],
            first.Pictures.Select(picture => picture.Address)
        );
        Assert.Equal(
            ("https://cdn.example/1.mp4", 12.5),
            (Assert.Single(first.Videos).Address, first.Videos[0].Duration)
        );
        Assert.Equal(
            ("2", "https://other.example/", "<p>A note &lt; 5.</p><p>Its second part.</p>", "The desk"),
            (second.Guid, second.Address, second.Body, Assert.Single(second.Bylines))
        );
        Assert.StartsWith("A note < 5.", second.Headline);
    }

    [Fact]
    public void The_single_author_of_a_JSON_Feed_1_0_item_is_read() =>
        Assert.Equal(
            "Mara Velde",
            Assert.Single(
                Assert
                    .Single(
                        ReadValid(
                            """{"version":"https://jsonfeed.org/version/1","title":"P","items":[{"id":"1","title":"t","author":{"name":"Mara Velde"}}]}"""
                        ).Items
                    )
                    .Bylines
            )
        );

    [Theory]
    [InlineData(
        """{"version":"https://jsonfeed.org/version/1","items":[{"id":"1","title":"t","tags":7,"authors":"x","date_published":[],"attachments":[null,{"url":5}]},null,"x"]}"""
    )]
    [InlineData(
        """{"version":"https://jsonfeed.org/version/1","items":[{"id":"1","title":"t","image":"javascript:alert(1)","url":{}},],}"""
    )]
    public void JSON_Feed_members_of_the_wrong_type_are_ignored(string json) =>
        Assert.Equal("t", Assert.Single(ReadValid(json).Items).Headline);

    [Theory]
    [InlineData("""{"version":"https://jsonfeed.org/version/1","items":[{"id":"1","ti""", "broken off")]
    [InlineData("""{"title":"x"}""", "JSON Feed")]
    public void JSON_that_is_no_feed_is_refused_with_a_reason(string json, string words) =>
        Assert.Contains(words, TryRead(json).Problem!.Detail);

    [Fact]
    public void Deeply_nested_JSON_is_refused() =>
        Assert.Contains("deep", TryRead("{\"version\":\"1\",\"items\":" + new string('[', 10_000)).Problem!.Detail);

    [Theory]
    [InlineData("<rss><channel><item><title>one</title></item><item><title>two</title><description>It goes on and")]
    [InlineData("<rss><channel><item><title>one</title></item><item><title>tw")]
    [InlineData(
        "<rss><channel><item><title>one</title></item><item><title>two</title><description><![CDATA[<p>It goes"
    )]
    [InlineData(
        "<feed xmlns='http://www.w3.org/2005/Atom'><entry><title>one</title></entry><entry><title>two</title><content type='xhtml'><div><p>It goes"
    )]
    [InlineData("""{"version":"https://jsonfeed.org/version/1","items":[{"title":"one"},{"title":"two","tags":["a",""")]
    public void Complete_items_of_a_truncated_feed_are_read(string xml)
    {
        var feed = ReadValid(xml);
        Assert.Equal("one", Assert.Single(feed.Items).Headline);
        Assert.Contains("not whole", Assert.Single(feed.Dropped));
    }

    [Theory]
    [InlineData("<content mode='base64' type='text/html'>PHA+YTwvcD4=</content>", "<p>a</p>")]
    [InlineData("<content type='application/octet-stream'>PHA+YTwvcD4=</content>", "<p>a</p>")]
    [InlineData("<content type='image/png'>iVBORw0KGgoAAAANSUhEUg==</content>", null)]
    [InlineData(
        "<content type='html'><div xmlns='http://www.w3.org/1999/xhtml'>&lt;p&gt;a&lt;/p&gt;</div></content>",
        "<div><p>a</p></div>"
    )]
    public void Encoded_and_doubly_wrapped_Atom_content_is_unwrapped(string content, string? body) =>
        Assert.Equal(
            body,
            Assert
                .Single(
                    ReadValid(
                        $"<feed xmlns='http://www.w3.org/2005/Atom'><entry><title>t</title>{content}</entry></feed>"
                    ).Items
                )
                .Body
        );

    [Theory]
    [InlineData("<body xmlns='http://www.w3.org/1999/xhtml'><p>Whole.</p></body>", "<p>Whole.</p>")]
    [InlineData("<fullitem>&lt;p>Whole.&lt;/p></fullitem>", "<p>Whole.</p>")]
    public void The_full_text_of_an_item_is_preferred_to_its_description(string element, string body)
    {
        var draft = Assert.Single(
            ReadValid(
                $"<rss><channel><item><title>t</title><description>Teaser.</description>{element}</item></channel></rss>"
            ).Items
        );
        Assert.Equal((body, "Teaser."), (draft.Body, draft.Standfirst));
    }

    [Fact]
    public void A_self_closed_element_does_not_swallow_the_text_after_it() =>
        Assert.Equal(
            "<p>Before <a href=\"https://v.example/\">▶ v.example</a> after.</p>",
            HtmlCleaner.Clean("<p>Before <iframe src='https://v.example/'/>after.</p>", null).Value?.Html
        );

    [Fact]
    public void GeoRSS_podcast_and_other_modules_are_ignored() =>
        Assert.Equal(
            "t",
            Assert
                .Single(
                    ReadValid(
                        "<rss xmlns:georss='http://www.georss.org/georss' xmlns:itunes='http://www.itunes.com/dtds/podcast-1.0.dtd'><channel><itunes:block>yes</itunes:block><item><title>t</title><georss:point>45 -71</georss:point><itunes:explicit>no</itunes:explicit></item></channel></rss>"
                    ).Items
                )
                .Headline
        );

    [Theory]
    [InlineData("don\u0092t")]
    [InlineData("don&#146;t")]
    public void Windows_1252_characters_are_decoded(string title) =>
        Assert.Equal(
            "don’t",
            Assert
                .Single(ReadValid($"<rss><channel><item><title>{title}</title></item></channel></rss>").Items)
                .Headline
        );

    [Theory]
    [InlineData("windows-1251", "<?xml version='1.0' encoding='windows-1251'?>")]
    [InlineData("windows-1251", "\n<?xml version='1.0' encoding='windows-1251'?>")]
    [InlineData("windows-1251", "<?xml version='1.0' encoding='cp-1251'?>")]
    [InlineData("windows-1251", "<?xml version='1.0' encoding='CP1251'?>")]
    [InlineData("koi8-r", "<?xml version='1.0' encoding='koi8-r'?>")]
    [InlineData("utf-8", "<?xml version='1.0' encoding='windows-1251'?>")]
    [InlineData("utf-8", "<?xml version='1.0' encoding='utf8'?>")]
    [InlineData("utf-8", "")]
    public void A_feed_is_decoded_whatever_its_declaration_calls_the_encoding(string encoding, string declaration)
    {
        var xml = declaration + "<rss><channel><item><title>Совет порта</title></item></channel></rss>";
        var feed = FeedReader.Read(Encoding.GetEncoding(encoding).GetBytes(xml), "text/xml", Address);
        Assert.Equal("Совет порта", Assert.Single(feed.Value!.Items).Headline);
    }

    [Theory]
    [InlineData("<?xml version='1.0' encoding='utf-8'?>", "Žluťoučký kůň")]
    [InlineData("", "Совет порта проголосовал во вторник")]
    public void A_letter_that_was_cut_does_not_garble_the_others(string declaration, string title)
    {
        var (start, end) = (
            $"{declaration}<rss><channel><item><title>{title}</title><description>Cut ",
            "</description></item></channel></rss>"
        );
        byte[] xml = [.. Encoding.UTF8.GetBytes(start), 0xD0, .. Encoding.UTF8.GetBytes(end)];
        Assert.Equal(title, Assert.Single(FeedReader.Read(xml, "text/xml", Address).Value!.Items).Headline);
    }

    [Theory]
    [InlineData("a\u0008b")]
    [InlineData("a&#8;b")]
    [InlineData("a&#x1E;b")]
    public void Control_characters_are_left_out(string title) =>
        Assert.Equal(
            "ab",
            Assert
                .Single(ReadValid($"<rss><channel><item><title>{title}</title></item></channel></rss>").Items)
                .Headline
        );

    [Fact]
    public void An_Atom_entry_may_be_a_document_of_its_own() =>
        Assert.Equal(
            ("t", "https://paper.example/b/1"),
            ReadValid(
                "<entry xmlns='http://www.w3.org/2005/Atom' xml:base='/b/'><title>t</title><link href='1'/></entry>"
            ).Items
                is [var draft]
                ? (draft.Headline, draft.Address)
                : default
        );

    [Fact]
    public void Markup_that_XHTML_content_shows_stays_text() =>
        Assert.Contains(
            "<pre>&lt;b&gt;test&lt;/b&gt;</pre>",
            Assert
                .Single(
                    ReadValid(
                        "<feed xmlns='http://www.w3.org/2005/Atom'><entry><title>t</title><content type='xhtml'>"
                            + "<div xmlns='http://www.w3.org/1999/xhtml'><pre>&lt;b&gt;test&lt;/b&gt;</pre></div>"
                            + "</content></entry></feed>"
                    ).Items
                )
                .Body,
            StringComparison.Ordinal
        );
}
