using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>RSS and Atom, well-formed and as they are.</summary>
public sealed class FeedReaderTests
{
    private static readonly Uri Address = new("https://paper.example/feeds/all.xml");

    static FeedReaderTests() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    private static Result<ParsedFeed> TryRead(string xml) =>
        FeedReader.Read(Encoding.UTF8.GetBytes(xml), "application/xml", Address);

    private static ParsedFeed ReadValid(string xml)
    {
        var result = TryRead(xml);
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }

    private static ArticleDraft ReadItem(string inner, string channel = "") =>
        Assert.Single(
            ReadValid(
                $"<?xml version='1.0'?><rss version='2.0' xmlns:dc='http://purl.org/dc/elements/1.1/' xmlns:content='http://purl.org/rss/1.0/modules/content/' xmlns:media='http://search.yahoo.com/mrss/' xmlns:atom='http://www.w3.org/2005/Atom'><channel><title>Paper</title>{channel}<item>{inner}</item></channel></rss>"
            ).Items
        );

    private static ArticleDraft ReadEntry(string inner, string feed = "", string attributes = "") =>
        Assert.Single(
            ReadValid(
                $"<feed xmlns='http://www.w3.org/2005/Atom' {attributes}><title>Paper</title>{feed}<entry>{inner}</entry></feed>"
            ).Items
        );

    [Theory]
    [InlineData("<dc:creator>wpadmin</dc:creator>", "")]
    [InlineData("<author>noreply@paper.example (Unknown)</author>", "")]
    [InlineData("<dc:creator>Paper</dc:creator>", "Paper")]
    [InlineData("<dc:creator>https://paper.example/staff/7</dc:creator>", "")]
    [InlineData("<author><name>Mara Velde</name><uri>https://velde.example</uri></author>", "Mara Velde")]
    public void An_account_is_no_author(string author, string names) =>
        Assert.Equal(names, string.Join(", ", ReadItem("<title>x</title>" + author).Bylines));

    [Fact]
    public void An_Atom_link_may_have_its_address_between_its_tags() =>
        Assert.Equal(
            "https://paper.example/1",
            ReadEntry("<id>1</id><title>x</title><link>https://paper.example/1</link>").Address
        );

    [Theory]
    [InlineData(
        "&amp;lt;p&amp;gt;High &amp;lt;b&amp;gt;water&amp;lt;/b&amp;gt;&amp;lt;/p&amp;gt;",
        "<p>High <b>water</b></p>"
    )]
    [InlineData("See &amp;lt;a href=&amp;#34;/x&amp;#34;&amp;gt;it&amp;lt;/a&amp;gt;", "See <a href=\"/x\">it</a>")]
    [InlineData("Write &lt;code&gt;&amp;lt;/p&amp;gt;&lt;/code&gt;", "Write <code>&lt;/p&gt;</code>")]
    [InlineData("The &amp;lt;b&amp;gt; tag is bold", "The &lt;b&gt; tag is bold")]
    public void Markup_that_was_escaped_twice_is_markup(string description, string body) =>
        Assert.Equal(body, ReadItem($"<title>x</title><description>{description}</description>").Body);

    [Theory]
    [InlineData("High water […] The post Tide appeared first on Paper.", "High water…")]
    [InlineData("High water [&amp;#8230;]", "High water…")]
    [InlineData("High water [...] Continue reading Tide →", "High water…")]
    [InlineData("“High […] water” came at noon", "“High […] water” came at noon")]
    public void A_teaser_ends_where_it_was_cut(string description, string standfirst) =>
        Assert.Equal(
            standfirst,
            ReadItem(
                $"<title>Tide</title><description>{description}</description>"
                    + "<content:encoded>High water came</content:encoded>"
            ).Standfirst
        );

    [Fact]
    public void Every_field_of_an_RSS_2_0_item_is_read()
    {
        var draft = ReadItem(
            """
            <guid isPermaLink="false">g-1</guid><title>Bridge &amp;amp; tunnel</title><link>/2026/bridge.html</link>
            <description>Both &lt;b&gt;open&lt;/b&gt;.</description><content:encoded><![CDATA[<p>Long <a href="x.html">text</a>.</p>]]></content:encoded>
            <pubDate>Sun, 03 May 2026 10:00:00 GMT</pubDate><atom:updated>2026-05-03T11:00:00Z</atom:updated><dc:creator>Mara Velde</dc:creator><dc:creator>By Jonas Eick</dc:creator>
            <category>Bridges</category><category>Tunnels</category>
            <media:content url="https://cdn.example/1.jpg" medium="image" width="1200" height="800"><media:description>The bridge. (Photo by AFP)</media:description></media:content>
            <media:content url="https://cdn.example/1.mp4" type="video/mp4" duration="12">
              <media:title>It opens</media:title><media:thumbnail url="https://cdn.example/v.jpg"/>
              <media:subTitle type="text/vtt" lang="en" href="https://cdn.example/1.vtt"/>
              <media:subTitle type="application/smil" href="1.smil"/></media:content>
            <enclosure url="https://cdn.example/2.jpg" type="image/jpeg" length="1"/>
            """,
            "<language>en-gb</language>"
        );
        Assert.Equal(
            ("g-1", "Bridge & tunnel", "https://paper.example/2026/bridge.html", "en-gb"),
            (draft.Guid, draft.Headline, draft.Address, draft.Language)
        );
        Assert.Equal(("Both open.", "<p>Long <a href=\"x.html\">text</a>.</p>"), (draft.Standfirst, draft.Body));
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 10, 0, 0, TimeSpan.Zero), draft.FirstPublished);
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 11, 0, 0, TimeSpan.Zero), draft.Updated);
        Assert.Equal(["Mara Velde", "Jonas Eick"], draft.Bylines);
        Assert.Equal(["Bridges", "Tunnels"], draft.Topics);
        Assert.Equal(
            ["https://cdn.example/1.jpg", "https://cdn.example/2.jpg"],
            draft.Pictures.Select(picture => picture.Address)
        );
        Assert.Equal(
            ("The bridge.", "AFP", 1200),
            (draft.Pictures[0].Caption, draft.Pictures[0].Credit, draft.Pictures[0].Width)
        );
        var video = Assert.Single(draft.Videos);
        Assert.Equal(
            ("https://cdn.example/1.mp4", "It opens", "https://cdn.example/v.jpg", 12d),
            (video.Address, video.Title, video.Poster, video.Duration)
        );
        Assert.Equal(
            new CaptionTrack { Address = "https://cdn.example/1.vtt", Language = "en" },
            Assert.Single(video.Captions!)
        );
    }

    [Fact]
    public void Feed_metadata_is_read_from_an_RSS_channel()
    {
        var feed = ReadValid(
            "<rss version='2.0' xmlns:atom='http://www.w3.org/2005/Atom'><channel><title>Paper &amp; Sons</title><link>https://paper.example/</link><language>fa</language><copyright>© Paper</copyright><ttl>30</ttl><atom:link rel='self' href='/feeds/all.xml'/><atom:link rel='hub' href='https://hub.example/'/></channel></rss>"
        );
        Assert.Equal(
            ("Paper & Sons", "fa", "© Paper", TimeSpan.FromMinutes(30)),
            (feed.Title, feed.Language, feed.Rights, feed.Ttl)
        );
        Assert.Equal((new Uri("https://paper.example/"), Address), (feed.Home, feed.Self));
        Assert.Equal([new Uri("https://hub.example/")], feed.Hubs);
        Assert.Empty(feed.Items);
    }

    [Theory]
    [InlineData("<title>a &lt;b&gt;bold&lt;/b&gt; word</title>", "a bold word")]
    [InlineData("<title><![CDATA[Caf&eacute; <i>x</i>]]></title>", "Café x")]
    [InlineData("<title>Caf&eacute;&nbsp;x</title>", "Café\u00A0x")]
    [InlineData("<title>5 &lt; 6 and AT&T</title>", "5 < 6 and AT&T")]
    [InlineData("<title>a<b>b</b></title>", "ab")]
    [InlineData("<title>\n  spaced \t out </title>", "spaced out")]
    [InlineData("<dc:title>dc</dc:title>", "dc")]
    [InlineData("<description>A note without a title.</description>", "A note without a title.")]
    public void A_headline_is_converted_to_plain_text(string title, string headline) =>
        Assert.Equal(headline, ReadItem(title).Headline);

    [Theory]
    [InlineData("<author>mara@paper.example (Mara Velde)</author>", "Mara Velde")]
    [InlineData("<author>Mara Velde</author>", "Mara Velde")]
    [InlineData("<author>Mara Velde &lt;mara@paper.example&gt;</author>", "Mara Velde")]
    [InlineData("<author>mara@paper.example</author>", "")]
    [InlineData("<dc:creator><![CDATA[By Mara Velde and Jonas Eick]]></dc:creator>", "Mara Velde|Jonas Eick")]
    [InlineData("<atom:author><atom:name>Mara Velde</atom:name></atom:author>", "Mara Velde")]
    public void Authors_are_reduced_to_their_names(string author, string names) =>
        Assert.Equal(names, string.Join('|', ReadItem("<title>t</title>" + author).Bylines));

    [Theory]
    [InlineData("<guid>https://paper.example/1</guid>", "https://paper.example/1")]
    [InlineData("<guid isPermaLink='false'>https://paper.example/1</guid>", null)]
    [InlineData(
        "<guid>https://paper.example/1</guid><link>https://paper.example/2?a=1&b=2</link>",
        "https://paper.example/2?a=1&b=2"
    )]
    [InlineData("<guid ispermalink='False'>https://paper.example/1</guid>", null)]
    [InlineData("<guid>1558978626260</guid>", null)]
    [InlineData("<guid>tag:paper.example,2026:1</guid>", null)]
    [InlineData("<link><![CDATA[\n https://paper.example/2 \n]]></link>", "https://paper.example/2")]
    [InlineData("<link>N/A</link>", null)]
    [InlineData("<guid>https://paper.example/1</guid><link>null</link>", "https://paper.example/1")]
    [InlineData("<link>javascript:alert(1)</link>", null)]
    [InlineData("<atom:link href='/3'/>", "https://paper.example/3")]
    public void An_item_address_comes_from_its_link_or_a_permalink_guid(string inner, string? address) =>
        Assert.Equal(address, ReadItem("<title>t</title>" + inner).Address);

    [Fact]
    public void A_description_without_content_becomes_the_body_and_not_the_standfirst()
    {
        var draft = ReadItem("<title>t</title><description>&lt;p&gt;Only this.&lt;/p&gt;</description>");
        Assert.Equal(("<p>Only this.</p>", null), (draft.Body, draft.Standfirst));
    }

    [Fact]
    public void Media_RSS_groups_and_thumbnails_become_pictures()
    {
        var draft = ReadItem(
            "<title>t</title><media:group><media:credit>Photo by AFP</media:credit><media:content url='https://c.example/s.jpg' type='image/jpeg' width='100'/><media:content url='https://c.example/l.jpg' type='image/jpeg' width='900'/></media:group>"
        );
        Assert.Equal("AFP", draft.Pictures[0].Credit);
        Assert.Equal(
            "https://c.example/t.jpg",
            Assert.Single(ReadItem("<title>t</title><media:thumbnail url='https://c.example/t.jpg'/>").Pictures).Address
        );
    }

    [Fact]
    public void Every_field_of_an_Atom_entry_is_read()
    {
        var draft = ReadEntry(
            """
            <id>tag:paper.example,2026:1</id><title type="html">Bridge &amp;amp; &lt;i&gt;tunnel&lt;/i&gt;</title><link href="bridge.html"/><link rel="enclosure" type="image/jpeg" href="https://cdn.example/1.jpg"/>
            <summary>Both open.</summary><content type="xhtml"><x:div xmlns:x="http://www.w3.org/1999/xhtml"><x:p>Long <x:a href="x.html">text</x:a>.</x:p></x:div></content>
            <published>2026-05-03T10:00:00Z</published><updated>2026-05-03T11:00:00+01:00</updated><category term="b" label="Bridges"/><category term="tunnels"/>
            """,
            "<author><name>Mara Velde</name></author>",
            "xml:lang='en' xml:base='https://other.example/x/'"
        );
        Assert.Equal(
            ("tag:paper.example,2026:1", "Bridge & tunnel", "https://other.example/x/bridge.html", "en"),
            (draft.Guid, draft.Headline, draft.Address, draft.Language)
        );
        Assert.Equal(
            ("Both open.", "<div><p>Long <a href=\"x.html\">text</a>.</p></div>", new Uri("https://other.example/x/")),
            (draft.Standfirst, draft.Body, draft.BodyBase)
        );
        Assert.Equal(
            (
                new DateTimeOffset(2026, 5, 3, 10, 0, 0, TimeSpan.Zero),
                new DateTimeOffset(2026, 5, 3, 10, 0, 0, TimeSpan.Zero)
            ),
            (draft.FirstPublished, draft.Updated)
        );
        Assert.Equal(["Mara Velde"], draft.Bylines);
        Assert.Equal(["Bridges", "tunnels"], draft.Topics);
        Assert.Equal("https://cdn.example/1.jpg", Assert.Single(draft.Pictures).Address);
    }

    [Theory]
    [InlineData("<content type='html'>&lt;p&gt;a&lt;/p&gt;</content>", "<p>a</p>")]
    [InlineData("<content type='html'><![CDATA[<p>a</p>]]></content>", "<p>a</p>")]
    [InlineData("<content>a &lt;b&gt; c</content>", "<p>a &lt;b&gt; c</p>")]
    [InlineData("<content type='text/html' mode='escaped'>&lt;p&gt;a&lt;/p&gt;</content>", "<p>a</p>")]
    [InlineData("<summary type='html'>&lt;p&gt;a&lt;/p&gt;</summary>", "<p>a</p>")]
    [InlineData("<content type='image/png' src='https://a.example/i.png'/><summary>s</summary>", "<p>s</p>")]
    public void Atom_content_is_read_by_its_type(string content, string body) =>
        Assert.Equal(body, ReadEntry("<title>t</title>" + content).Body);

    [Fact]
    public void Atom_titles_of_type_text_are_literal() =>
        Assert.Equal("a <b>", ReadEntry("<title>a &lt;b&gt;</title><content>x</content>").Headline);

    [Fact]
    public void Atom_0_3_is_read()
    {
        var draft = Assert.Single(
            ReadValid(
                "<feed version='0.3' xmlns='http://purl.org/atom/ns#'><title>P</title><entry><id>1</id><title>t</title><link rel='alternate' href='https://a.example/1'/><issued>2026-05-03T10:00:00Z</issued><modified>2026-05-03T11:00:00Z</modified><content type='text/html' mode='escaped'>&lt;p&gt;a&lt;/p&gt;</content></entry></feed>"
            ).Items
        );
        Assert.Equal(
            ("1", "t", "https://a.example/1", "<p>a</p>", 11),
            (draft.Guid, draft.Headline, draft.Address, draft.Body, draft.Updated!.Value.Hour)
        );
    }

    [Theory]
    [InlineData("\n  <!-- c --> {0}")]
    [InlineData("PHP Warning: x in y.php<br>\n{0}")]
    [InlineData("{0} trailing <b>junk</b>")]
    [InlineData("<!DOCTYPE rss PUBLIC \"-//Netscape//DTD\" \"http://127.0.0.1:0/rss.dtd\">{0}")]
    [InlineData("<?xml version=\"1.0\" encoding=\"nonsense\"?>{0}")]
    [InlineData("<?xml-stylesheet href='x.xsl'?>{0}")]
    public void Junk_around_the_feed_is_ignored(string around) =>
        Assert.Equal(
            "t",
            Assert
                .Single(
                    ReadValid(
                        around.Replace(
                            "{0}",
                            "<rss version=2.0><channel><item><title>t</title><description>d</description></item></channel></rss>"
                        )
                    ).Items
                )
                .Headline
        );

    [Theory]
    [InlineData("<rss><channel><item><title>t</title><description>d</description></item>")]
    [InlineData("<rss><channel><item><title>t</title><description>d</item></channel></rss>")]
    [InlineData("<rss><channel><item><title>t</title><description><![CDATA[d</description></item></channel></rss>")]
    [InlineData("<rss><channel><item><title>t</title><description>a < b & c</description></item></channel></rss>")]
    [InlineData(
        "<rss><channel><item><title>t</title><x:y>undeclared</x:y><description a=b c>d</description></item></channel></rss>"
    )]
    [InlineData("<RSS><Channel><Item><Title>t</Title><Description>d</Description></Item></Channel></RSS>")]
    [InlineData("<rss><channel/><item><title>t</title><description>d</description></item></rss>")]
    public void Malformed_XML_is_read_as_far_as_possible(string xml) =>
        Assert.Equal("t", Assert.Single(ReadValid(xml).Items).Headline);

    [Fact]
    public void A_bad_item_is_reported_and_the_others_are_read()
    {
        var feed = ReadValid(
            "<rss><channel><item><title>one</title><pubDate>nonsense</pubDate></item><item/><item><guid>x</guid></item><item><title>two</title></item></channel></rss>"
        );
        Assert.Equal(["one", "two"], feed.Items.Select(item => item.Headline));
        Assert.Null(feed.Items[0].FirstPublished);
        Assert.Equal(2, feed.Dropped.Count);
        Assert.Contains("Item 2", feed.Dropped[0]);
    }

    [Fact]
    public void A_feed_is_read_up_to_a_thousand_items_and_the_rest_is_reported()
    {
        var feed = ReadValid(
            $"<rss><channel>{string.Concat(Enumerable.Range(0, 1_500).Select(number => $"<item><title>{number}</title></item>"))}</channel></rss>"
        );
        Assert.Equal(1_000, feed.Items.Count);
        Assert.Contains("500", Assert.Single(feed.Dropped));
    }

    [Fact]
    public void Entities_declared_in_the_document_are_never_expanded()
    {
        var feed = ReadValid(
            "<?xml version='1.0'?><!DOCTYPE rss [<!ENTITY a 'aaaaaaaaaa'><!ENTITY x SYSTEM 'file:///etc/passwd'>]><rss version='2.0'><channel><item><title>&a; t</title></item></channel></rss>"
        );
        Assert.Equal("&a; t", Assert.Single(feed.Items).Headline);
    }

    [Theory]
    [InlineData(
        "<!doctype html><html><head><title>A page</title></head><body><p>Not a feed</p></body></html>",
        "web page"
    )]
    [InlineData("<?xml version='1.0'?>\n<html xmlns='http://www.w3.org/1999/xhtml'><body/></html>", "web page")]
    [InlineData("  <HTML><BODY>", "web page")]
    [InlineData("", "empty")]
    [InlineData("just words", "expected")]
    [InlineData("{\"version\":\"x\"}", "no JSON Feed")]
    [InlineData("<opml version='1.0'/>", "OPML")]
    [InlineData("<rss version='2.0'/>", "channel")]
    public void A_document_that_is_no_feed_is_refused_with_a_reason(string content, string word)
    {
        var result = TryRead(content);
        Assert.False(result.Ok);
        Assert.Contains(word, result.Problem.Detail);
    }

    [Fact]
    public void Deeply_nested_XML_is_refused()
    {
        Assert.Contains(
            "deep",
            TryRead("<rss><channel><item>" + string.Concat(Enumerable.Repeat("<x>", 10_000))).Problem!.Detail
        );
        Assert.True(
            TryRead(
                "<rss><channel><item><title>t</title><description>"
                    + string.Concat(Enumerable.Repeat("&lt;div&gt;", 10_000))
            ).Ok
        );
    }

    [Theory]
    [InlineData("utf-8", "<?xml version='1.0'?>", null)]
    [InlineData("utf-8", "<?xml version='1.0' encoding='iso-8859-1'?>", null)]
    [InlineData("iso-8859-1", "<?xml version='1.0' encoding='iso-8859-1'?>", "text/xml")]
    [InlineData("iso-8859-1", "", "text/xml; charset=iso-8859-1")]
    [InlineData("iso-8859-1", "<?xml version='1.0' encoding='utf-8'?>", null)]
    [InlineData("utf-16", "<?xml version='1.0' encoding='utf-16'?>", null)]
    [InlineData("utf-16BE", "<?xml version='1.0' encoding='utf-16'?>", null)]
    public void Accented_letters_are_decoded_even_if_the_declared_encoding_is_wrong(
        string encoding,
        string declaration,
        string? contentType
    )
    {
        var real = Encoding.GetEncoding(encoding);
        byte[] bytes =
        [
            .. real.GetPreamble(),
            .. real.GetBytes(declaration + "<rss><channel><item><title>Größe café</title></item></channel></rss>"),
        ];
        var result = FeedReader.Read(bytes, contentType, Address);
        Assert.True(result.Ok, result.Problem?.Detail);
        Assert.Equal("Größe café", Assert.Single(result.Value.Items).Headline);
    }

    [Fact]
    public void Legacy_encodings_are_read_by_their_declaration()
    {
        var bytes = Encoding
            .GetEncoding("gb2312")
            .GetBytes(
                "<?xml version='1.0' encoding='gb2312'?><rss><channel><item><title>新闻</title></item></channel></rss>"
            );
        Assert.Equal("新闻", Assert.Single(FeedReader.Read(bytes, null, Address).Value!.Items).Headline);
        bytes = Encoding
            .GetEncoding("windows-1251")
            .GetBytes(
                "<?xml version='1.0' encoding='windows-1251'?><rss><channel><item><title>Новости</title></item></channel></rss>"
            );
        Assert.Equal(
            "Новости",
            Assert.Single(FeedReader.Read(bytes, "text/xml; charset=utf-8", Address).Value!.Items).Headline
        );
    }
}
