using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Codes, ids, time stamps and repetitions in agency formats never reach readers.</summary>
public sealed class DraftCleanerTests
{
    private static ArticleDraft Clean(ArticleDraft draft) => DraftCleaner.Clean(draft);

    private static IReadOnlyList<string> CleanTopic(string topic, string language) =>
        Clean(
            new ArticleDraft
            {
                Headline = "Bridge",
                Topics = [topic],
                Language = language,
            }
        ).Topics;

    [Theory]
    [InlineData("TT:02000000:LAG")]
    [InlineData("N2:US")]
    [InlineData("BC-US--Bridge")]
    [InlineData("99000000")]
    [InlineData("SERVICE_SPORT_DE")]
    [InlineData("http://cv.wire.example/topic/7")]
    public void Codes_and_ids_are_no_topics(string code) => Assert.Empty(CleanTopic(code, "en"));

    [Theory]
    [InlineData("medtop:20000538", "en", "Leisure")]
    [InlineData("http://cv.iptc.org/newscodes/mediatopic/20000418", "en-GB", "Climate change")]
    [InlineData("medtop:20000418", "de", "Umwelt")]
    [InlineData("subj:15054000", "nb-NO", "Sport")]
    [InlineData("POL", "fa", "سیاست")]
    [InlineData("Covid-19", "en", "Covid-19")]
    [InlineData("HIV/AIDS", "en", "HIV/AIDS")]
    [InlineData("EU", "de", "EU")]
    [InlineData("gas", "en", "gas")]
    [InlineData("COP28", "en", "COP28")]
    [InlineData("1989", "en", "1989")]
    [InlineData("Transport\\Ferries", "en", "Ferries")]
    public void Topics_have_names_in_the_language_of_the_article(string topic, string language, string name) =>
        Assert.Equal(name, Assert.Single(CleanTopic(topic, language)));

    [Theory]
    [InlineData("20260503T100000Z", "<p>It is open.</p>", null)]
    [InlineData("GENEVA, 3 May", "<p>It is open.</p>", "GENEVA, 3 May")]
    [InlineData("May 3", "<p>It is open.</p>", null)]
    [InlineData("GENEVA, 3 May", "<p>GENEVA, 3 May (AFP) - It is open.</p>", null)]
    [InlineData("Geneva", "<p>Geneva (Wire) It is open.</p>", null)]
    [InlineData("Geneva", "<p>Geneva opens its bridge.</p>", "Geneva")]
    [InlineData("Grossetto, Italy", "<p>GROSSETO, Italy (AP) -- It is open.</p>", null)]
    public void A_dateline_names_a_place_and_stands_once(string dateline, string body, string? expected) =>
        Assert.Equal(
            expected,
            Clean(
                new ArticleDraft
                {
                    Headline = "Bridge opens",
                    Dateline = dateline,
                    Body = body,
                }
            ).Dateline
        );

    [Fact]
    public void No_words_stand_twice_on_the_page()
    {
        var draft = Clean(
            new ArticleDraft
            {
                Headline = "Bridge opens",
                Standfirst = "Bridge opens",
                Pictures = [new Picture { Address = "https://wire.example/1.jpg", Caption = "The bridge on Sunday." }],
                Body =
                    "<p>Bridge opens</p><p>It is open.</p><figure><img src='1.jpg'>"
                    + "<figcaption>The bridge on Sunday.</figcaption></figure>",
            }
        );
        Assert.Equal((null, "<p>It is open.</p>"), (draft.Standfirst, draft.Body));
        Assert.Equal(3, draft.Changes.Count);
    }

    [Fact]
    public void A_standfirst_that_only_begins_like_the_text_stays()
    {
        const string Start = "The council has voted to close the old bridge for the whole of the summer";
        var draft = new ArticleDraft
        {
            Headline = "Bridge",
            Standfirst = Start + ", and shops object.",
            Body = $"<p>{Start}.</p>",
        };
        Assert.Equal(draft.Standfirst, Clean(draft).Standfirst);
    }

    [Theory]
    [InlineData("&lt;p&gt;Rates rise.&lt;/p&gt;", "<p>Rates rise.</p>")]
    [InlineData("<p>Write &lt;p&gt; and then &lt;/p&gt;.</p>", "<p>Write &lt;p&gt; and then &lt;/p&gt;.</p>")]
    [InlineData("<p>Well . . . no.</p>", "<p>Well . . . no.</p>")]
    public void Markup_is_unescaped_only_if_the_whole_text_is(string body, string expected) =>
        Assert.Equal(expected, Clean(new ArticleDraft { Headline = "Rates", Body = body }).Body);

    [Theory]
    [InlineData("jax12")]
    [InlineData("AFP")]
    [InlineData("desk@wire.example")]
    [InlineData("Wire")]
    public void User_ids_and_agencies_are_no_authors(string byline)
    {
        var draft = new ArticleDraft
        {
            Headline = "Bridge opens",
            SourceName = "Wire",
            Bylines = [byline],
            Body = "<p>It is open.</p>",
        };
        Assert.Empty(Clean(draft).Bylines);
        Assert.Contains(byline, Assert.Single(Clean(draft).Changes));
    }

    [Fact]
    public void Indentation_before_signs_and_an_agencys_desk_are_left_out()
    {
        var draft = Clean(
            new ArticleDraft
            {
                Headline = "Quay opens",
                Body =
                    "<html><body><p>Boats sail from\n<org>Lowmere</org>\n, says\n<person>Ada Holm</person>\n.\n</p>"
                    + "</body></html>",
                Agency = "PA Media",
                Bylines = ["Ada Holm", "PA Scotland"],
                Topics = ["#Harbours", "Harbours"],
            }
        );
        Assert.Equal(
            "<p>Boats sail from Lowmere, says Ada Holm.</p>",
            Broadsheet.Text.Html.HtmlCleaner.Clean(draft.Body, null).Value!.Html
        );
        Assert.Equal(["Ada Holm"], draft.Bylines);
        Assert.Equal(["Harbours"], draft.Topics);
    }

    [Fact]
    public void NITF_keeps_all_its_text_and_none_of_its_notes()
    {
        var draft = WireSample.ReadSingle(
            """
            <nitf><head><docdata><doc-id id-string="1"/><identified-content><org value="City of Oster"/><classifier value="RIT_V12"/></identified-content></docdata><tobject><tobject.subject tobject.subject.refnum="15054000"/></tobject></head>
            <body><body.head><hedline><hl1>Bridge opens</hl1></hedline><byline>By <person>Mara Velde</person></byline><dateline><location>OSTER</location><story.date norm="20260503T100000Z">20260503T100000Z</story.date></dateline></body.head>
            <body.content><note noteclass="editorsnote"><body.content><p>Call the desk.</p></body.content></note>Text straight in the body by <person>Jonas Eick</person>.<p>And a paragraph.</p></body.content>
            <body.end><tagline>Ilse Brandt contributed.</tagline></body.end></body></nitf>
            """
        );
        Assert.Equal(("OSTER", "Mara Velde"), (draft.Dateline, Assert.Single(draft.Bylines)));
        Assert.Equal(["Sport", "City of Oster"], draft.Topics);
        var text = Broadsheet.Text.Html.HtmlCleaner.ExtractText(draft.Body);
        Assert.Equal("Text straight in the body by Jonas Eick. And a paragraph. Ilse Brandt contributed.", text);
    }

    [Fact]
    public void NewsML_G2_text_without_paragraphs_is_kept_and_repeated_metadata_are_not()
    {
        const string Item =
            """<newsItem guid="1" xml:lang="de"><itemMeta><itemClass qcode="ninat:text"/></itemMeta><contentMeta><creator qcode="u:7"><name>mv</name></creator><subject qcode="medtop:20000418"><name xml:lang="en">climate change</name></subject><headline rank="3">Verkehr</headline><headline rank="1">Brücke offen</headline></contentMeta><contentSet><inlineXML><html><body>BODY</body></html></inlineXML></contentSet></newsItem>""";
        var plain = WireSample.ReadSingle(Item.Replace("BODY", "Die Brücke ist offen."));
        Assert.Equal(("Brücke offen", "Umwelt"), (plain.Headline, Assert.Single(plain.Topics)));
        Assert.Empty(plain.Bylines);
        Assert.Contains("Die Brücke ist offen.", plain.Body);
        var framed = WireSample.ReadSingle(
            Item.Replace(
                "BODY",
                "<header><time>03.05.2026</time><ul class=\"slugline\"><li>Verkehr</li></ul></header><section class=\"main\"><p>Die Brücke ist offen.</p></section><section class=\"notepad\">Tel. 030 1</section>"
            )
        );
        Assert.Equal("Die Brücke ist offen.", Broadsheet.Text.Html.HtmlCleaner.ExtractText(framed.Body));
    }

    [Theory]
    [InlineData("Ships &amp; boats", "Ships & boats")]
    [InlineData("Ships &#38; boats", "Ships & boats")]
    [InlineData("AT&T opens", "AT&T opens")]
    public void A_headline_that_was_escaped_twice_is_readable(string headline, string expected) =>
        Assert.Equal(expected, Clean(new ArticleDraft { Headline = headline, Body = "<p>Open.</p>" }).Headline);

    [Fact]
    public void A_document_without_a_headline_is_called_by_the_heading_of_its_text() =>
        Assert.Equal(
            "Bridge opens",
            WireSample
                .ReadSingle("""{"uri":"urn:x:1","type":"text","body_html":"<h1>Bridge opens</h1><p>It is open.</p>"}""")
                .Headline
        );

    [Fact]
    public void A_NITF_document_with_doubled_parts_is_read_whole()
    {
        var draft = WireSample.ReadSingle(
            "<nitf><body><body.head><hedline><hl1/><hl1>Bridge opens</hl1></hedline></body.head>"
                + "<body.content><p>It is open.</p></body.content><body.content><p>Ships came.</p></body.content>"
                + "</body></nitf>"
        );
        Assert.Equal(("Bridge opens", "<p>It is open.</p><p>Ships came.</p>"), (draft.Headline, draft.Body));
    }

    [Theory]
    [InlineData("hld:main")]
    [InlineData("hltype:main")]
    [InlineData("main")]
    public void The_main_headline_is_found_whatever_its_list_of_roles_is_called(string role) =>
        Assert.Equal(
            "Bridge opens to ships",
            WireSample
                .ReadSingle(
                    "<newsItem guid=\"1\"><contentMeta><headline role=\"hld:short\">Bridge</headline>"
                        + $"<headline role=\"{role}\">Bridge opens to ships</headline></contentMeta><contentSet>"
                        + "<inlineXML><html><body><p>It is open.</p></body></html></inlineXML></contentSet></newsItem>"
                )
                .Headline
        );

    [Theory]
    [InlineData("<embargoed/>")]
    [InlineData("<embargoed>HOLD</embargoed>")]
    [InlineData("<embargoed>2026-02-31T06:00:00Z</embargoed>")]
    [InlineData("<pubStatus qcode=\"stat:unknown\"/>")]
    [InlineData("<edNote>EMBARGOED until Monday</edNote>")]
    public void A_NewsML_G2_item_that_may_not_appear_yet_goes_to_review(string meta) =>
        Assert.NotEmpty(
            WireSample.ReadDoubts(
                $"<newsItem guid=\"1\"><itemMeta>{meta}</itemMeta><contentMeta><headline>Prize</headline></contentMeta><contentSet><inlineXML><html><body><p>She won.</p></body></html></inlineXML></contentSet></newsItem>"
            )
        );
}
