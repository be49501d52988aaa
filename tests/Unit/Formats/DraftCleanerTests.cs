using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Codes, notes, ids and time stamps of agencies never reach readers.</summary>
public sealed class DraftCleanerTests
{
    private static ArticleDraft Clean(ArticleDraft draft)
    {
        var result = DraftCleaner.Clean(draft);
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }

    [Theory]
    [InlineData("pl")]
    [InlineData("TT:02000000:LAG")]
    [InlineData("N2:US")]
    [InlineData("BC-US--Bridge")]
    [InlineData("RITV12")]
    [InlineData("99000000")]
    [InlineData("SERVICE_SPORT_DE")]
    [InlineData("http://cv.wire.example/topic/7")]
    public void Codes_and_ids_are_no_topics(string code) => Assert.Empty(DraftCleaner.CleanTopics([code], "en"));

    [Theory]
    [InlineData("台风登陆，风速达30米/秒")]
    [InlineData("ทีมชาติชนะ2-1และ3-0")]
    [InlineData("“WE WILL NEVER GIVE UP,” SHE SAID.")]
    public void Sentences_are_not_taken_for_slugs_or_labels(string sentence)
    {
        var draft = new ArticleDraft { Headline = "Storm", Body = $"<p>{sentence}</p><p>It is over.</p>" };
        Assert.Equal(draft.Body, Clean(draft).Body);
        Assert.Equal(sentence, Clean(draft with { Headline = sentence }).Headline);
    }

    [Fact]
    public void Ids_of_other_messages_are_left_out() =>
        Assert.Equal(
            "<p>It is [not] open.</p>",
            Clean(new ArticleDraft { Headline = "Bridge", Body = "<p>It is [not] open [nL8N3AB0CD].</p>" }).Body
        );

    [Theory]
    [InlineData("medtop:20000538", "en", "Leisure")]
    [InlineData("http://cv.iptc.org/newscodes/mediatopic/20000418", "en-GB", "Climate change")]
    [InlineData("medtop:20000418", "de", "Umwelt")]
    [InlineData("subj:15054000", "nb-NO", "Sport")]
    [InlineData("POL", "fa", "سیاست")]
    [InlineData("Covid-19", "en", "Covid-19")]
    [InlineData("HIV/AIDS", "en", "HIV/AIDS")]
    [InlineData("EU", "de", "EU")]
    public void Topics_have_names_in_the_language_of_the_article(string topic, string language, string name) =>
        Assert.Equal(name, Assert.Single(DraftCleaner.CleanTopics([topic], language)));

    [Theory]
    [InlineData("20260503T100000Z", "<p>It is open.</p>", null)]
    [InlineData("GENEVA, 3 May", "<p>It is open.</p>", "GENEVA, 3 May")]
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
                Standfirst = "OST-BRIDGE-NEWS:Bridge opens",
                Pictures = [new Picture { Address = "https://wire.example/1.jpg", Caption = "The bridge on Sunday." }],
                Body =
                    "<p>The Wire Exchange</p><p>Bridge opens</p><p>It is open.</p><figure><img src='1.jpg'>"
                    + "<figcaption>The bridge on Sunday.</figcaption></figure><p>--------</p>",
            }
        );
        Assert.Equal((null, "<p>It is open.</p>"), (draft.Standfirst, draft.Body));
    }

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
        var signed = Clean(draft with { Body = "<p>By Joseph Ax</p><p>It is open.</p>" });
        Assert.Equal("Joseph Ax", Assert.Single(signed.Bylines));
        Assert.Equal("<p>It is open.</p>", signed.Body);
    }

    [Fact]
    public void Codes_below_the_text_and_spaces_before_its_signs_are_left_out()
    {
        var draft = Clean(
            new ArticleDraft
            {
                Headline = "Quay opens",
                Body =
                    "<html><body><p>Boats sail from\n<org>Lowmere</org>\n, says\n<person>Ada Holm</person>\n.\n</p>"
                    + "51 77 03 CRO01 1113 GEST MAE03</body></html>",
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

    [Theory]
    [InlineData("<p>It is open.</p><p>abc/de/fgh</p>")]
    [InlineData("<p>It is open.</p><p>==Kyodo</p>")]
    [InlineData("<p>It is open.</p><p>(Wire)</p><p>ends</p>")]
    [InlineData("<p>It is open.</p><p>© 2026 Wire. All rights reserved.</p>")]
    [InlineData("<p>It is open.</p><p>AAP RTV ar</p>")]
    [InlineData("<p>It is open. EFE</p>")]
    [InlineData("<p>It is open.\n(ANSA).</p>")]
    [InlineData("<p>Nieuw bericht, vervangt: Bridge</p><p>It is open.</p>")]
    [InlineData("<p>3.5.2026 10:00:01 EEST | Wire Oyj | Notice</p><p>It is open.</p>")]
    [InlineData("<p>It is open.</p><p>View source version on wire.example: https://wire.example/1</p>")]
    [InlineData(
        "<p>It is open.</p><p>&lt;div class=\"x\"&gt;&lt;/div&gt;&lt;script "
            + "src=\"https://a.example\"&gt;&lt;/script&gt;</p>"
    )]
    public void Signatures_notes_and_code_are_no_text(string body)
    {
        var draft = Clean(
            new ArticleDraft
            {
                Headline = "Bridge opens",
                SourceName = "Wire",
                Body = body,
            }
        );
        Assert.Equal("<p>It is open.</p>", Broadsheet.Text.Html.HtmlCleaner.Clean(draft.Body, null).Value!.Html);
    }

    [Theory]
    [InlineData("<p>He said: see you</p>")]
    [InlineData("<p>The strike ends.</p>")]
    [InlineData("<p>She works for AP</p>")]
    public void Ordinary_last_sentences_stay(string body) =>
        Assert.Equal(body, Clean(new ArticleDraft { Headline = "Bridge opens", Body = body }).Body);

    [Theory]
    [InlineData(
        "<p>The bridge over the river Ost has been open to all since <br />Sunday, when the mayor crossed it.</p>",
        "<p>The bridge over the river Ost has been open to all since Sunday, when the mayor crossed it.</p>"
    )]
    [InlineData("<p>Open is<br />the bridge,<br />at last</p>", "<p>Open is<br />the bridge,<br />at last</p>")]
    public void Lines_that_a_teleprinter_broke_are_joined(string body, string expected) =>
        Assert.Equal(expected, Clean(new ArticleDraft { Headline = "Bridge opens", Body = body }).Body);

    [Theory]
    [InlineData("UPDATE 1-Bridge opens in Oster")]
    [InlineData("OSTER-BRIDGE/ (UPDATE 1, PIX):UPDATE 1-Bridge opens in Oster")]
    [InlineData("Bridge opens in Oster")]
    public void Marks_before_a_headline_are_left_out(string headline) =>
        Assert.Equal(
            "Bridge opens in Oster",
            Clean(new ArticleDraft { Headline = headline, Body = "<p>It is open.</p>" }).Headline
        );

    [Fact]
    public void A_table_without_a_headline_gets_that_of_its_slug()
    {
        var draft = new ArticleDraft
        {
            Headline = "BC-BBN--Top Ten",
            SourceName = "The Associated Press",
            Body = "<table><tr><td>Oster</td><td>7</td></tr></table><p>Oster leads.</p>",
        };
        Assert.Equal(("Top Ten", "AP"), (Clean(draft).Headline, Clean(draft).SourceName));
    }

    [Fact]
    public void Keywords_in_capitals_are_no_standfirst_and_a_date_is_no_dateline()
    {
        var draft = Clean(
            new ArticleDraft
            {
                Headline = "Bridge opens",
                Standfirst = "OSTER BRIDGES",
                Dateline = "May 3",
                Body = "<p>It&amp;#39;s open.</p><p>Cars drive.</p>",
            }
        );
        Assert.Equal(
            (null, null, "<p>It&#39;s open.</p><p>Cars drive.</p>"),
            (draft.Standfirst, draft.Dateline, draft.Body)
        );
    }

    [Fact]
    public void Notes_slug_lines_and_escaped_markup_are_not_for_readers()
    {
        var draft = Clean(
            new ArticleDraft
            {
                Headline = "US-BANKS/RATES (UPDATE 1)",
                Standfirst = "us-banks-rates",
                Body =
                    "&lt;p&gt;Eds: Adds quote.&lt;/p&gt;&lt;p&gt;Rates rise to five per cent. Banks object.&lt;/p&gt;",
            }
        );
        Assert.Equal(
            ("Rates rise to five per cent", null, "<p>Rates rise to five per cent. Banks object.</p>"),
            (draft.Headline, draft.Standfirst, draft.Body)
        );
    }

    [Fact]
    public void An_embargo_above_the_text_holds_the_article_until_its_end()
    {
        var draft = new ArticleDraft
        {
            Headline = "Prize",
            Body = "<p>EMBARGOED until 2026-05-04T06:00:00Z</p><p>She won.</p>",
        };
        Assert.Equal((4, "<p>She won.</p>"), (Clean(draft).Embargo!.Value.Day, Clean(draft).Body));
        Assert.Contains(
            "held",
            DraftCleaner
                .Clean(draft with { Body = "<p>EMBARGOED until Monday noon</p><p>She won.</p>" })
                .Problem?.Detail
        );
    }

    [Fact]
    public void NITF_keeps_all_its_text_and_none_of_its_notes()
    {
        var draft = WireSample.ReadSingle(
            """
            <nitf><head><docdata><doc-id id-string="1"/><identified-content><org value="City of Oster"/><classifier value="RITV12"/></identified-content></docdata><tobject><tobject.subject tobject.subject.refnum="15054000"/></tobject></head>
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

    [Fact]
    public void A_line_with_the_desk_and_the_agency_above_the_text_is_left_out()
    {
        var draft = WireSample.ReadSingle(
            """{"uri":"urn:x:1","type":"text","copyrightholder":"TT","headline":"Bron öppnar","body_html":"<html><head><title>x</title></head><body><article><h1>Bron öppnar</h1><div class=\"dat\"><span>Trafik</span><span>TT</span></div><div><p>Bron är öppen.</p></div></article></body></html>"}"""
        );
        Assert.Equal("Bron är öppen.", Broadsheet.Text.Html.HtmlCleaner.ExtractText(draft.Body));
    }

    [Theory]
    [InlineData("UPDATE 2-Bridge opens")]
    [InlineData("CORRECTED-UPDATE 1-Bridge opens")]
    [InlineData("WRAPUP 3: Bridge opens")]
    [InlineData("REFILE-Bridge opens")]
    public void The_number_of_an_edition_is_not_in_the_headline(string headline) =>
        Assert.Equal("Bridge opens", Clean(new ArticleDraft { Headline = headline, Body = "<p>Open.</p>" }).Headline);

    [Theory]
    [InlineData("Ships &amp; boats", "Ships & boats")]
    [InlineData("Ships &#38; boats", "Ships & boats")]
    [InlineData("AT&T opens", "AT&T opens")]
    public void A_headline_that_was_escaped_twice_is_readable(string headline, string expected) =>
        Assert.Equal(expected, Clean(new ArticleDraft { Headline = headline, Body = "<p>Open.</p>" }).Headline);

    [Theory]
    [InlineData("<p>(more)</p>")]
    [InlineData("<p>###</p>")]
    [InlineData("<p>-30-</p><p>AAP mv/je</p>")]
    [InlineData("<p>ENDS</p>\n<p>dpa mv yyzz n1 ko</p></div>")]
    [InlineData("<p>((mara.velde@wire.example; +44 20 5550 0000))</p>")]
    public void A_text_ends_with_its_last_sentence(string marks) =>
        Assert.Equal(
            "It is open.",
            Broadsheet.Text.Html.HtmlCleaner.ExtractText(
                Clean(new ArticleDraft { Headline = "Bridge opens", Body = "<p>It is open.</p>" + marks }).Body
            )
        );

    [Theory]
    [InlineData("<p>It is.</p>")]
    [InlineData("<p>Fin</p><p>It is.</p>")]
    public void A_short_last_paragraph_stays(string end) =>
        Assert.EndsWith(
            end,
            Clean(new ArticleDraft { Headline = "Bridge opens", Body = "<p>It is open.</p>" + end }).Body
        );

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
    public void A_NewsML_G2_item_that_may_not_appear_yet_is_held(string meta) =>
        Assert.Matches(
            "held",
            WireSample.ReadProblem(
                $"<newsItem guid=\"1\"><itemMeta>{meta}</itemMeta><contentMeta><headline>Prize</headline></contentMeta><contentSet><inlineXML><html><body><p>She won.</p></body></html></inlineXML></contentSet></newsItem>"
            )
        );
}
