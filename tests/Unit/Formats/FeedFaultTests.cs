using System.Text;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Faults that programs write into feeds again and again. Readers must not notice them.</summary>
public sealed class FeedFaultTests
{
    private static readonly Uri Address = new("https://ferry.example/feeds/all.xml");

    private static ArticleDraft ReadItem(string inner) =>
        Assert.Single(
            Read(
                "<rss version='2.0' xmlns:content='http://purl.org/rss/1.0/modules/content/'"
                    + " xmlns:dc='http://purl.org/dc/elements/1.1/' xmlns:media='http://search.yahoo.com/mrss/'>"
                    + $"<channel><title>Ferry News</title><item>{inner}</item></channel></rss>"
            )
        );

    private static ArticleDraft ReadEntry(string inner) =>
        Assert.Single(
            Read($"<feed xmlns='http://www.w3.org/2005/Atom'><title>Ferry News</title><entry>{inner}</entry></feed>")
        );

    private static IReadOnlyList<ArticleDraft> Read(string xml) =>
        FeedReader.Read(Encoding.UTF8.GetBytes(xml), "application/xml", Address).Value!.Items;

    [Theory]
    [InlineData("<![CDATA[https://ferry.example/n?a=1&amp;b=2]]>", "https://ferry.example/n?a=1&b=2")]
    [InlineData("https://ferry.example/n?a=1&amp;#038;b=2", "https://ferry.example/n?a=1&b=2")]
    [InlineData("www.ferry.example/quay", "https://www.ferry.example/quay")]
    [InlineData("ferry.example/quay", "https://ferry.example/quay")]
    [InlineData("http://https://ferry.example/quay", "https://ferry.example/quay")]
    [InlineData("https://ferry.examplehttps://ferry.example/quay", "https://ferry.example/quay")]
    [InlineData("https://old.example/2026/https://ferry.example/", "https://old.example/2026/https://ferry.example/")]
    public void A_faulty_address_is_repaired(string link, string address) =>
        Assert.Equal(address, ReadItem($"<title>New quay</title><link>{link}</link>").Address);

    [Theory]
    [InlineData("<guid>https://ferry.example/2026/quay</guid>", "https://ferry.example/2026/quay")]
    [InlineData("<guid isPermaLink='false'>https://ferry.example/2026/quay</guid>", "https://ferry.example/")]
    public void An_item_that_links_to_the_front_page_has_the_address_in_its_guid(string guid, string address) =>
        Assert.Equal(address, ReadItem($"<title>New quay</title><link>https://ferry.example/</link>{guid}").Address);

    [Fact]
    public void An_address_that_counts_clicks_gives_way_to_the_original_one() =>
        Assert.Equal(
            "https://ferry.example/quay",
            ReadItem(
                "<title>New quay</title><link>https://clicks.example/~3/x</link>"
                    + "<feedburner:origLink>https://ferry.example/quay</feedburner:origLink>"
            ).Address
        );

    [Theory]
    [InlineData("&lt;![CDATA[New quay]]&gt;")]
    [InlineData("<![CDATA[<![CDATA[New quay]]]]><![CDATA[>]]>")]
    public void Marks_of_a_CDATA_section_are_not_shown(string text)
    {
        var draft = ReadItem($"<title>{text}</title><description>{text}</description>");
        Assert.Equal(("New quay", "New quay"), (draft.Headline, draft.Body));
    }

    [Fact]
    public void An_empty_element_does_not_hide_the_one_behind_it()
    {
        Assert.Equal("Open.", ReadItem("<title>a</title><description/><description>Open.</description>").Body);
        Assert.Equal(
            "Open.",
            ReadItem("<title>a</title><content:encoded/><content:encoded>Open.</content:encoded>").Body
        );
    }

    [Theory]
    [InlineData("<yandex:full-text>It opens at noon.</yandex:full-text>")]
    [InlineData("<fulltext>It opens at noon.</fulltext>")]
    [InlineData("<content>It opens at noon.</content>")]
    public void The_whole_text_is_read_whatever_its_element_is_called(string element)
    {
        var draft = ReadItem($"<title>New quay</title><description>It opens.</description>{element}");
        Assert.Equal(("It opens.", "It opens at noon."), (draft.Standfirst, draft.Body));
    }

    [Theory]
    [InlineData("<pubDate>soon</pubDate><dc:date>2026-05-03</dc:date>")]
    [InlineData("<pubDate>0000-00-00 00:00:00</pubDate><dc:date>2026-05-03</dc:date>")]
    public void A_date_that_cannot_be_read_does_not_hide_the_next(string dates) =>
        Assert.Equal(
            new DateTimeOffset(2026, 5, 3, 0, 0, 0, TimeSpan.Zero),
            ReadItem($"<title>New quay</title>{dates}").FirstPublished
        );

    [Theory]
    [InlineData("The post {0} appeared first on {1}.")]
    [InlineData("Der Beitrag {0} erschien zuerst auf {1}.")]
    [InlineData("{0} yazısı ilk önce {1} üzerinde ortaya çıktı.")]
    public void A_text_does_not_end_with_the_line_that_WordPress_adds(string line)
    {
        var origin = string.Format(
            null,
            line,
            "<a href='https://ferry.example/quay'>New quay</a>",
            "<a href='https://ferry.example'>Ferry News</a>"
        );
        Assert.Equal(
            "<p>It opens.</p>",
            ReadItem(
                $"<title>New quay</title><description><![CDATA[<p>It opens.</p><p>{origin}</p>]]></description>"
            ).Body
        );
    }

    [Fact]
    public void A_last_paragraph_that_links_another_article_stays() =>
        Assert.Contains(
            "Timetable",
            ReadItem(
                "<title>New quay</title><description><![CDATA[<p>It opens.</p><p>See also <a href='/t'>Timetable</a>"
                    + " and <a href='/f'>Fares</a>.</p>]]></description>"
            ).Body
        );

    [Fact]
    public void Codes_of_WordPress_are_not_shown() =>
        Assert.Equal(
            "<p>It opens [sic].</p>",
            ReadItem(
                "<title>New quay</title><description>&lt;p&gt;[vc_row][vc_column width=\"1/2\"]It opens [sic]."
                    + "[/vc_column][/vc_row]&lt;/p&gt;</description>"
            ).Body
        );

    [Theory]
    [InlineData("“The [video referee] was wrong,” she said.")]
    [InlineData("The [gallery] was shut, and the [audio] was lost.")]
    [InlineData("He signed it [harbour_master], as always.")]
    [InlineData("Few of them replied [where n=12].")]
    public void Words_in_square_brackets_stay(string text)
    {
        var draft = ReadItem($"<title>New quay</title><description><![CDATA[<p>{text}</p>]]></description>");
        Assert.Equal($"<p>{text}</p>", draft.Body);
        Assert.Empty(draft.Changes);
    }

    [Fact]
    public void Removed_codes_and_placeholders_are_reported()
    {
        var draft = ReadItem(
            "<title>New quay</title><description><![CDATA[<p>It opens.</p>[gallery]]]></description>"
                + "<dc:creator>admin</dc:creator><category>Uncategorized</category>"
        );
        Assert.Equal("<p>It opens.</p>", draft.Body);
        Assert.Empty(draft.Bylines);
        Assert.Collection(
            draft.Changes,
            change => Assert.Contains("[gallery]", change),
            change => Assert.Contains("admin, Uncategorized", change)
        );
    }

    [Fact]
    public void A_year_is_a_topic() =>
        Assert.Equal(["1984"], ReadItem("<title>a</title><category>1984</category>").Topics);

    [Theory]
    [InlineData("Ferry News")]
    [InlineData("Sunday")]
    [InlineData("Friends of the island ferry service")]
    public void The_author_field_of_an_item_is_believed(string author) =>
        Assert.Equal([author], ReadItem($"<title>a</title><dc:creator>{author}</dc:creator>").Bylines);

    [Fact]
    public void An_item_of_a_collection_does_not_repeat_its_source()
    {
        var draft = ReadItem(
            "<title>New quay opens - Marsh Post</title><link>https://collection.example/a1</link>"
                + "<description>&lt;a href=\"https://collection.example/a1\"&gt;New quay opens&lt;/a&gt;"
                + "&amp;nbsp;&amp;nbsp;&lt;font&gt;Marsh Post&lt;/font&gt;</description>"
                + "<source url='https://marsh.example'>Marsh Post</source>"
        );
        Assert.Equal(("New quay opens", null, "Marsh Post"), (draft.Headline, draft.Body, draft.SourceName));
    }

    [Theory]
    [InlineData("Uncategorized")]
    [InlineData("Non classé")]
    [InlineData("Без рубрики")]
    [InlineData("48213")]
    [InlineData("http://schemas.example/kind#post")]
    public void What_a_program_writes_without_a_category_is_no_topic(string category) =>
        Assert.Equal(
            ["Ferries"],
            ReadItem($"<title>a</title><category>{category}</category><category>Ferries</category>").Topics
        );

    [Theory]
    [InlineData("<image>https://ferry.example/quay.jpg</image>")]
    [InlineData("<image><url>/quay.jpg</url><title>Quay</title></image>")]
    [InlineData("<thumbnail url='/quay.jpg'/>")]
    [InlineData(
        "<media:content url='https://0.gravatar.com/avatar/7f?s=96' medium='image'/><media:thumbnail url='/quay.jpg'/>"
    )]
    public void The_picture_of_an_item_is_found(string element) =>
        Assert.Equal(
            "https://ferry.example/quay.jpg",
            Assert.Single(ReadItem($"<title>New quay</title>{element}").Pictures).Address
        );

    [Theory]
    [InlineData("<author>Ada Brook</author>")]
    [InlineData("<author><name>ada@ferry.example (Ada Brook)</name></author>")]
    [InlineData("<dc:creator>Ada Brook</dc:creator>")]
    public void The_author_of_an_Atom_entry_is_read_in_the_forms_of_RSS(string author) =>
        Assert.Equal(["Ada Brook"], ReadEntry($"<title>New quay</title>{author}").Bylines);

    [Fact]
    public void An_Atom_text_without_a_type_may_be_HTML()
    {
        var draft = ReadEntry("<title>Quay &amp;#8211; new</title><summary>&lt;p&gt;It opens.&lt;/p&gt;</summary>");
        Assert.Equal(("Quay – new", "<p>It opens.</p>"), (draft.Headline, draft.Body));
        Assert.Equal(
            "<p>The &lt;b&gt; tag</p>",
            ReadEntry("<title>a</title><summary>The &lt;b&gt; tag</summary>").Body
        );
    }

    [Theory]
    [InlineData("en-us", "Die Brücke ist seit dem Morgen offen, und die Boote sind auf dem Weg zur Insel.", "de")]
    [InlineData("en-us", "The bridge is open since the morning, and the boats are on the way to the island.", "en-us")]
    [InlineData("fr", "The bridge is open since the morning, and the boats are on the way to the island.", "fr")]
    [InlineData("en-us", "Die Brücke", "en-us")]
    public void A_feed_that_declares_English_by_mistake_is_in_the_language_of_its_text(
        string declared,
        string text,
        string language
    ) =>
        Assert.Equal(
            language,
            Assert
                .Single(
                    Read(
                        $"<rss version='2.0'><channel><language>{declared}</language><item><title>a</title>"
                            + $"<description>{text} {(text.Length > 20 ? text : "")}</description>"
                            + "</item></channel></rss>"
                    )
                )
                .Language
        );

    [Fact]
    public void A_text_that_stands_in_the_title_is_no_headline()
    {
        var text = string.Join(' ', Enumerable.Repeat("The quay opens at noon.", 30));
        var draft = ReadItem($"<title>{text}</title>");
        Assert.Equal($"<p>{text}</p>", draft.Body);
        Assert.InRange(draft.Headline!.Length, 50, 101);
    }

    [Theory]
    [InlineData("<media:group><media:content url='{0}' type='application/x-shockwave-flash'/></media:group>")]
    [InlineData("<media:content><media:player url='{0}'/></media:content>")]
    public void A_film_that_only_a_player_shows_is_linked_above_the_text(string media) =>
        Assert.Equal(
            "<p><a href=\"https://www.tube.example/v/7\">▶ tube.example</a></p>The quay.",
            ReadItem(
                "<title>a</title><description>The quay.</description>"
                    + media.Replace("{0}", "https://www.tube.example/v/7", StringComparison.Ordinal)
            ).Body
        );

    [Theory]
    [InlineData("<div class='sharedaddy sd-sharing-enabled'><h3>Share this:</h3><a href='/s'>Mail</a></div>")]
    [InlineData("<p class='button-wrapper'><a class='button primary' href='/subscribe'>Subscribe now</a></p>")]
    [InlineData("<div class='subscription-widget-wrap-editor'><p>Thanks for reading!</p></div>")]
    public void Buttons_of_blog_software_are_no_text(string widget) =>
        Assert.Equal("<p>It opens.</p>", HtmlCleaner.Clean($"<p>It opens.</p>{widget}", Address).Value!.Html);

    [Theory]
    [InlineData("&#55357;&#56842;")]
    [InlineData("&amp;#55357;&amp;#56842;")]
    [InlineData("&#xD83D;&#xDE0A;")]
    public void An_emoji_in_two_halves_is_an_emoji(string emoji)
    {
        var draft = ReadItem($"<title>Open {emoji}</title><description>&lt;p&gt;Open {emoji}&lt;/p&gt;</description>");
        Assert.Equal("Open 😊", draft.Headline);
        Assert.Equal("<p>Open 😊</p>", HtmlCleaner.Clean(draft.Body, Address).Value!.Html);
    }

    [Fact]
    public void A_recording_is_found_although_its_address_is_a_text() =>
        Assert.Equal(
            "https://ferry.example/talk.mp3",
            Assert
                .Single(ReadItem("<title>a</title><enclosure>https://ferry.example/talk.mp3</enclosure>").Audio)
                .Address
        );

    [Theory]
    [InlineData("windows-1251", "utf-8", "text/xml; charset=windows-1251", "Новый причал открыт")]
    [InlineData("utf-8", "gb2312", "text/xml", "新码头今天开放")]
    [InlineData("utf-8", "shift_jis", "text/xml; charset=shift_jis", "新しい埠頭")]
    [InlineData("gb18030", "gb2312", "text/xml; charset=utf-8", "新码头今天开放")]
    public void A_document_is_decoded_although_its_declaration_is_wrong(
        string encoding,
        string declared,
        string contentType,
        string text
    )
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var document = $"<?xml version='1.0' encoding='{declared}'?><title>{text}</title>";
        Assert.Equal(document, DocumentDecoder.Decode(Encoding.GetEncoding(encoding).GetBytes(document), contentType));
    }

    [Fact]
    public void Items_of_all_channels_are_read() =>
        Assert.Equal(
            ["New pier", "Cup won"],
            Read(
                    "<rss version='2.0'><channel><title>Ferries</title><item><title>New pier</title></item></channel>"
                        + "<channel><title>Sport</title><item><title>Cup won</title></item></channel></rss>"
                )
                .Select(item => item.Headline)
        );

    [Fact]
    public void An_item_behind_a_password_is_left_out_with_a_reason()
    {
        var feed = FeedReader
            .Read(
                """
                <rss version='2.0'><channel><title>Ferry News</title>
                <item><title>Protected: Crew list</title><description><![CDATA[<form action='/wp-login.php'
                class='post-password-form' method='post'><p>Enter the password.</p></form>]]></description></item>
                <item><title>New pier</title><description>It is open.</description></item></channel></rss>
                """u8.ToArray(),
                "application/xml",
                Address
            )
            .Value!;
        Assert.Equal("New pier", Assert.Single(feed.Items).Headline);
        Assert.Equal("Item 1 is protected by a password at its source.", Assert.Single(feed.Dropped));
    }

    [Theory]
    [InlineData("Q&amp;amp;A: Holm &amp;amp;amp; Sons&amp;amp;#8217; quay")]
    [InlineData("Q&amp;A: Holm &amp;amp; Sons&#8217; quay")]
    public void References_that_were_escaped_several_times_are_decoded(string title)
    {
        Assert.Equal("Q&A: Holm & Sons’ quay", ReadItem($"<title>{title}</title>").Headline);
        Assert.Equal(
            "Q&A: Holm & Sons’ quay",
            Assert
                .Single(
                    Read(
                        $$"""{"version":"https://jsonfeed.org/version/1.1","items":[{"id":"1","title":"{{title}}"}]}"""
                    )
                )
                .Headline
        );
    }

    [Fact]
    public void A_reference_that_a_plain_title_speaks_of_stays() =>
        Assert.Equal("How to write &amp; in XML", ReadEntry("<title>How to write &amp;amp; in XML</title>").Headline);

    [Fact]
    public void An_Atom_entry_with_the_elements_of_RSS_has_its_date_and_text()
    {
        var entry = ReadEntry(
            "<title>New quay</title><pubDate>Sun, 03 May 2026 10:00:00 GMT</pubDate><description>Open.</description>"
        );
        Assert.Equal(("<p>Open.</p>", 2026), (entry.Body, entry.FirstPublished?.Year));
    }

    [Fact]
    public void A_feed_with_too_many_tags_is_read_up_to_there()
    {
        var tags = string.Concat(Enumerable.Repeat("<i/>", 120));
        var items = string.Concat(
            Enumerable.Range(0, 900).Select(number => $"<item><title>{number}</title>{tags}</item>")
        );
        var feed = FeedReader
            .Read(Encoding.UTF8.GetBytes($"<rss><channel>{items}</channel></rss>"), null, Address)
            .Value!;
        Assert.InRange(feed.Items.Count, 700, 899);
        Assert.Contains("more than 100,000 tags", Assert.Single(feed.Dropped));
    }

    [Theory]
    [InlineData("<html><head><title>Sign in</title></head><body/></html>", "web page (“Sign in”)")]
    [InlineData("<Error><Code>AccessDenied</Code></Error>", "<Error> (“AccessDenied”)")]
    [InlineData("""{"error":{"message":"Key expired"}}""", "JSON (“Key expired”)")]
    [InlineData("""[{"id":1,"title":"<p>Quay</p>"}]""", "is JSON")]
    public void An_answer_that_is_no_feed_is_quoted(string answer, string quote) =>
        Assert.Contains(quote, FeedReader.Read(Encoding.UTF8.GetBytes(answer), null, Address).Problem!.Detail);

    [Fact]
    public void A_section_of_characters_that_is_not_closed_ends_with_its_element()
    {
        var items = Read(
            "<rss><channel><item><title><![CDATA[New quay]]</title><description>Open.</description></item>"
                + "<item><title><![CDATA[Ferry]]></title></item></channel></rss>"
        );
        Assert.Equal(["New quay", "Ferry"], items.Select(item => item.Headline));
    }

    [Fact]
    public void Posts_from_the_interface_of_WordPress_are_read_like_a_feed()
    {
        const string Posts = """
            [{"id":7,"date_gmt":"2026-05-03T10:00:00","guid":{"rendered":"https://ferry.example/?p=7"},
            "status":"publish","link":"https://ferry.example/quay","title":{"rendered":"Quay &#8211; open"},
            "excerpt":{"rendered":"<p>Now.</p>"},
            "content":{"rendered":"<p>It is open.</p>","protected":false},
            "_embedded":{"author":[{"name":"Mara Velde"}]}},
            {"id":8,"status":"publish","link":"https://ferry.example/secret","title":{"rendered":"Secret"},
            "content":{"rendered":"","protected":true}}]
            """;
        var feed = FeedReader.Read(Encoding.UTF8.GetBytes(Posts), "application/json", Address).Value!;
        var post = Assert.Single(feed.Items);
        Assert.Equal(
            ("Quay – open", "Now.", "<p>It is open.</p>", "https://ferry.example/?p=7", 10),
            (post.Headline, post.Standfirst, post.Body, post.Guid, post.FirstPublished?.Hour)
        );
        Assert.Equal(["Mara Velde"], post.Bylines);
        Assert.Contains("1 posts", Assert.Single(feed.Dropped));
    }
}
