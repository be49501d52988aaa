using Broadsheet.Text.Html;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The XML of editorial systems that papers and agencies pass on: Infomaker's Writer and Jimi.</summary>
public sealed class EditorialSystemTests
{
    private const string Idf = """
        <newsItem guid="g1" standard="NewsML-G2" xmlns="http://iptc.org/std/nar/2006-10-01/"><itemMeta>
        <itemClass qcode="ninat:text"/><pubStatus qcode="stat:usable"/><title>Färjan</title>
        <itemMetaExtProperty type="imext:pubstart" value="2026-05-03T09:00:00+02:00"/>
        <links xmlns="http://www.infomaker.se/newsml/1.0"><link title="Mara Velde" rel="author" type="x-im/user"/>
        <link title="Kust" rel="section"/><link title="Färjor" rel="subject" type="x-im/topic"/></links></itemMeta>
        <contentMeta><slugline>farjan...</slugline><language tag="sv"/></contentMeta><contentSet><inlineXML>
        <idf xmlns="http://www.infomaker.se/idf/1.0"><group type="body"><element type="headline">Färjan går</element>
        <element type="preamble">Efter tre år.</element><element type="body">Den går <object type="x-im/link"><data>
        <href>https://hamn.example/</href><anchor>från hamnen</anchor></data></object> i dag.</element>
        <element type="subheadline1">Kaptenen</element><object type="x-im/image"><links><link rel="self"
        url="//img.example/f.jpeg"><data><caption>Färjan.</caption><width>1536</width></data></link></links></object>
        </group></idf></inlineXML></contentSet></newsItem>
        """;

    [Fact]
    public void A_text_of_Infomaker_is_read_with_its_links_and_planned_time()
    {
        var draft = ReadSingle(Idf);
        Assert.Equal(
            ("Färjan går", "Efter tre år.", "Mara Velde", "Kust", "Färjor"),
            (
                draft.Headline,
                draft.Standfirst,
                Assert.Single(draft.Bylines),
                Assert.Single(draft.Section),
                Assert.Single(draft.Topics)
            )
        );
        Assert.Equal(
            "<p>Den går <a href=\"https://hamn.example/\">från hamnen</a> i dag.</p>\n<h2>Kaptenen</h2>\n",
            draft.Body
        );
        var picture = Assert.Single(draft.Pictures);
        Assert.Equal(
            ("https://img.example/f.jpeg", "Färjan.", 1536),
            (picture.Address, picture.Caption, picture.Width)
        );
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 7, 0, 0, TimeSpan.Zero), draft.Embargo);
    }

    [Fact]
    public void An_item_of_TT_names_its_authors_and_has_its_text_in_HTML5()
    {
        var draft = ReadSingle(
            """
            {"hits":[{"uri":"http://wire.example/1","type":"text","pubstatus":"usable","headline":"Färjan går",
            "bylines":[{"byline":"Mara Velde/TT"}],"body_text":"Den","body_html5":"<article><p>Den går.</p></article>",
            "associations":{"a":{"uri":"p","type":"picture","renditions":{"r":{"href":"//img.example/f.jpg"}}}}}]}
            """
        );
        Assert.Equal("Mara Velde", Assert.Single(draft.Bylines));
        Assert.Contains("<p>Den går.</p>", draft.Body);
        Assert.Equal("//img.example/f.jpg", Assert.Single(draft.Pictures).Address);
    }

    [Theory]
    [InlineData("notepad")]
    [InlineData("box ednote")]
    public void Parts_for_editors_in_a_text_are_left_out(string name)
    {
        var html =
            $"<section class='main'><p>It left.</p></section><section class='{name}'><p>Call 030 1234</p></section>";
        var draft = ReadSingle(
            $$"""{"entries":[{"urn":"u1","headline":"The ferry sails","article_html":"{{html}}"}]}"""
        );
        Assert.Contains("It left.", draft.Body);
        Assert.DoesNotContain("1234", draft.Body);
    }

    [Fact]
    public void A_telegram_without_its_control_characters_is_recognised_by_its_marked_lines()
    {
        var draft = ReadSingle(
            "a0123 \nr nbx\n^BC-Ferry, 2nd Ld-Writethru,0250\n^The ferry sails from Oster\n^Eds: UPDATES with quotes.\n"
                + "^By MARA VELDE\n^Associated Press Writer\n\tOSTER (AP) _ The ferry left on Sunday.\n\tIt was full.\n"
        );
        Assert.Equal(("The ferry sails from Oster", "Mara Velde"), (draft.Headline, Assert.Single(draft.Bylines)));
        Assert.DoesNotContain("^", draft.Body);
        Assert.DoesNotContain("Eds", draft.Body);
    }

    [Theory]
    [InlineData("PRESSMEDDELANDE", "För mer information:")]
    [InlineData("PRESSEMELDING", "For mer informasjon, kontakt:")]
    [InlineData("NOTA DE PRENSA", "Para más información:")]
    [InlineData("COMUNICATO STAMPA", "Per maggiori informazioni:")]
    public void A_press_release_by_mail_is_free_of_its_label_and_contacts(string label, string contact)
    {
        var draft = ReadSingle(
            "From: a@city.example\nTo: b@paper.example\nSubject: The ferry sails\nMIME-Version: 1.0\n"
                + "Content-Type: text/plain; charset=utf-8\n\n"
                + $"{label}\n\nThe ferry left on Sunday.\n\n{contact}\nMara Velde\n070 123 45 67\n"
        );
        Assert.Equal("<p>The ferry left on Sunday.</p>", draft.Body);
    }

    [Fact]
    public void A_newsletter_is_free_of_its_frame()
    {
        var draft = ReadSingle(
            "From: a@city.example\nTo: b@paper.example\nSubject: The ferry sails\nMIME-Version: 1.0\n"
                + "Content-Type: text/html; charset=utf-8\n\n<div style='display:none'>Preview</div><table><tr><td>"
                + "<p>View this email in your browser</p><p>The ferry left on Sunday.</p><p>It was full.</p>"
                + "<p>Media contact: Mara Velde, 070 1234</p><p>City</p><p><a href='#'>Unsubscribe</a></p></td></tr>"
                + "</table>"
        );
        Assert.Equal("The ferry left on Sunday. It was full.", HtmlCleaner.ExtractText(draft.Body));
    }

    private static string WriteJimi(string members) =>
        "<Publish><PublishDateTime>2026-05-03T14:00:00</PublishDateTime><ContentItem><FileName>f1</FileName>"
        + $"<SystemSlug>s1</SystemSlug><Headline>The ferry sails</Headline><Language>1</Language>{members}"
        + "</ContentItem></Publish>";

    [Fact]
    public void An_item_of_Jimi_is_an_article()
    {
        var draft = ReadSingle(
            WriteJimi(
                "<EmbargoTime>0001-01-01T00:00:00</EmbargoTime><ContentType>Text</ContentType>"
                    + "<ContentText>&lt;p&gt;It left at nine.&lt;/p&gt;</ContentText><Byline>MARA VELDE</Byline>"
            )
        );
        Assert.Equal(
            ("s1", "The ferry sails", "<p>It left at nine.</p>", "Mara Velde", "en-CA"),
            (draft.Guid, draft.Headline, draft.Body, Assert.Single(draft.Bylines), draft.Language)
        );
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 14, 0, 0, TimeSpan.Zero), draft.FirstPublished);
        Assert.Null(draft.Embargo);
    }

    [Fact]
    public void An_embargo_of_Jimi_is_in_the_time_of_Toronto()
    {
        var draft = ReadSingle(
            WriteJimi("<EmbargoTime>2026-05-04T06:00:00</EmbargoTime><ContentText>It left at nine.</ContentText>")
        );
        Assert.Equal(new DateTimeOffset(2026, 5, 4, 10, 0, 0, TimeSpan.Zero), draft.Embargo);
    }

    [Theory]
    [InlineData("<ContentType>Text</ContentType>", "no text")]
    [InlineData("<ContentType>Photo</ContentType>", "names no file")]
    public void An_item_of_Jimi_without_what_it_needs_is_refused(string members, string words) =>
        Assert.Contains(words, ReadProblem(WriteJimi(members)));

    [Fact]
    public void An_item_of_Jimi_with_an_unreadable_embargo_goes_to_review() =>
        Assert.Contains(
            "EmbargoTime",
            ReadDoubts(WriteJimi("<EmbargoTime>soon</EmbargoTime><ContentText>It left.</ContentText>"))
        );
}
