using System.Text;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Texts, names and languages inside the elements of agencies' documents.</summary>
public sealed class WireTextTests
{
    private static string Nitf(string head, string content = "<p>Boats sail again from the quay at Lowmere.</p>") =>
        $"""<nitf><head><docdata><doc-id id-string="w-1"/></docdata></head><body><body.head>{head}</body.head><body.content>{content}</body.content></body></nitf>""";

    private static string G2(string contentMeta, string contentSet) =>
        $"""<newsItem xmlns="http://iptc.org/std/nar/2006-10-01/" guid="tag:w-2" xml:lang="en"><itemMeta><itemClass qcode="ninat:text"/></itemMeta><contentMeta>{contentMeta}</contentMeta><contentSet>{contentSet}</contentSet></newsItem>""";

    private static string NewsMl(string lines, string contentItem) =>
        $"""<NewsML><NewsItem><Identification><NewsIdentifier><ProviderId>w.example</ProviderId><DateId>20260503</DateId><NewsItemId>3</NewsItemId></NewsIdentifier></Identification><NewsManagement><Status FormalName="Usable"/></NewsManagement><NewsComponent><NewsLines>{lines}</NewsLines><ContentItem>{contentItem}</ContentItem></NewsComponent></NewsItem></NewsML>""";

    [Fact]
    public void Lines_and_paragraphs_in_an_element_do_not_run_into_each_other()
    {
        var draft = WireSample.ReadSingle(
            Nitf(
                "<hedline><hl1>Quay opens<br/>after storm</hl1></hedline><abstract><p>Two boats left.</p><p>More follow.</p></abstract>"
                    + "<dateline><location>LOWMERE</location><story.date>May 3</story.date></dateline>",
                "<p>It is open.</p><media media-type=\"image\"><media-reference source=\"https://p.example/q.jpg\"/>"
                    + "<media-caption><p>The quay.</p><p>A boat.</p></media-caption></media>"
            )
        );
        Assert.Equal(
            ("Quay opens after storm", "Two boats left. More follow.", "LOWMERE May 3", "The quay. A boat."),
            (draft.Headline, draft.Standfirst, draft.Dateline, Assert.Single(draft.Pictures).Caption)
        );
    }

    [Fact]
    public void Authors_on_lines_of_their_own_are_different_people()
    {
        string[] authors = ["Ada Holm", "Tim Brook"];
        Assert.Equal(
            authors,
            WireSample
                .ReadSingle(Nitf("<hedline><hl1>A</hl1></hedline><byline>By Ada Holm<br/>Tim Brook</byline>"))
                .Bylines
        );
        Assert.Equal(
            authors,
            WireSample
                .ReadSingle(
                    G2(
                        "<headline>Quay opens</headline><by>By Ada Holm<br/>Tim Brook</by>",
                        "<inlineXML><p>It is open.</p></inlineXML>"
                    )
                )
                .Bylines
        );
        Assert.Equal(
            authors,
            WireSample
                .ReadSingle(
                    NewsMl(
                        "<HeadLine>Quay opens</HeadLine><ByLine>Ada Holm</ByLine><ByLine>Tim Brook</ByLine>",
                        "<DataContent><p>It is open.</p></DataContent>"
                    )
                )
                .Bylines
        );
    }

    [Fact]
    public void Text_in_Base64_is_decoded_and_a_file_in_it_is_no_text()
    {
        var text = Convert.ToBase64String(Encoding.UTF8.GetBytes("<p>Der Kai ist für alle offen.</p>"));
        var g2 = WireSample.ReadSingle(
            G2(
                "<headline>Kai offen</headline>",
                $"""<inlineData contenttype="text/html" encoding="enc:base64">{text}</inlineData>"""
            )
        );
        var newsMl = WireSample.ReadSingle(
            NewsMl(
                "<HeadLine>Kai offen</HeadLine>",
                $"""<Encoding Notation="Base64"><DataContent>{text}</DataContent></Encoding>"""
            )
        );
        foreach (var draft in new[] { g2, newsMl })
            Assert.Equal("Der Kai ist für alle offen.", HtmlCleaner.ExtractText(draft.Body));
        var pdf = Convert.ToBase64String("%PDF-1.7 x"u8);
        Assert.Contains(
            "no text",
            WireSample.ReadProblem(
                G2(
                    "<headline>Kai offen</headline>",
                    $"""<inlineData contenttype="text/plain" encoding="enc:base64">{pdf}</inlineData>"""
                )
            )
        );
    }

    [Fact]
    public void Of_metadata_in_several_languages_those_of_the_article_count()
    {
        var g2 = WireSample.ReadSingle(
            G2(
                """<headline xml:lang="fr">Le quai est ouvert</headline><headline xml:lang="en-GB">The quay is open</headline><description role="drol:summary" xml:lang="fr">Enfin.</description><description role="drol:summary">At last.</description>""",
                "<inlineXML><p>Boats sail again.</p></inlineXML>"
            )
        );
        var ninjs = WireSample.ReadSingle(
            """
            {"uri":"urn:w:4","language":"en","headlines":[{"role":"main","language":"fr","value":"Le quai est ouvert"},{"role":"main","value":"The quay is open"}],
             "descriptions":[{"role":"summary","language":"fr","value":"Enfin."},{"role":"summary","language":"en","value":"At last."}],
             "subjects":[{"name":"Ports maritimes","language":"fr"},{"name":"Harbours","language":"en"}],
             "bodies":[{"contentType":"text/html","language":"fr","value":"<p>Les bateaux repartent.</p>"},{"contentType":"text/html","language":"en","value":"<p>Boats sail again.</p>"}]}
            """
        );
        foreach (var draft in new[] { g2, ninjs })
            Assert.Equal(
                ("The quay is open", "At last.", "Boats sail again."),
                (draft.Headline, draft.Standfirst, HtmlCleaner.ExtractText(draft.Body))
            );
        Assert.Equal(["Harbours"], ninjs.Topics);
    }

    [Fact]
    public void Text_that_was_encoded_twice_is_decoded_twice()
    {
        const string Text = "<p>Le café de Genève est fermé depuis l’été, dit la préfète.</p>";
        var twice = Encoding.UTF8.GetBytes(Nitf("<hedline><hl1>Café fermé</hl1></hedline>", Text));
        var document = string.Concat(twice.Select(DecodeWestern));
        Assert.Equal("Café fermé", WireSample.ReadSingle(document).Headline);
        Assert.Contains("l’été", WireSample.ReadSingle(document).Body);
        // A text about such a fault stays as it is.
        Assert.Equal(
            "Why Ã© is read for é",
            WireSample.ReadSingle(Nitf("<hedline><hl1>Why Ã© is read for é</hl1></hedline>")).Headline
        );

        static char DecodeWestern(byte value) =>
            value is >= 0x80 and < 0xA0
                ? Broadsheet.Formats.Text.DocumentDecoder.Windows1252[value - 0x80]
                : (char)value;
    }

    [Fact]
    public void Text_as_character_data_and_in_the_language_of_the_article_is_taken()
    {
        var draft = WireSample.ReadSingle(
            G2(
                "<headline>The mill</headline><by>Reporter: Ada Holm | Photo: Tim Brook</by><keyword>Arts &amp;amp; mills</keyword>",
                "<inlineXML xml:lang=\"fr\"><p>Le moulin tourne.</p></inlineXML>"
                    + "<inlineXML xml:lang=\"en\"><![CDATA[<p>The mill turns.</p>]]></inlineXML>"
            )
        );
        Assert.Equal(
            ("The mill turns.", "Ada Holm", "Arts & mills"),
            (HtmlCleaner.ExtractText(draft.Body), Assert.Single(draft.Bylines), Assert.Single(draft.Topics))
        );
    }

    [Fact]
    public void Times_without_a_zone_are_those_of_the_agency()
    {
        var g2 = G2("<headline>Laituri aukeaa</headline>", "<inlineXML><p>Laivat lähtevät.</p></inlineXML>")
            .Replace(
                "<itemClass",
                "<provider literal=\"STT\"/><versionCreated>2026-01-31T21:52:11</versionCreated><itemClass"
            );
        var nitf = Nitf("<hedline><hl1>Quay opens</hl1></hedline><distributor>STT</distributor>")
            .Replace("</docdata>", "<date.issue norm=\"20260131T215211\"/></docdata>");
        foreach (var document in new[] { g2, nitf })
            Assert.Equal(
                new DateTimeOffset(2026, 1, 31, 19, 52, 11, TimeSpan.Zero),
                WireSample.ReadSingle(document).FirstPublished
            );
    }

    [Fact]
    public void Documents_in_an_envelope_of_the_agency_are_read()
    {
        var document = WireSample.ReadAll(
            $"""<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body><list>{Nitf("<hedline><hl1>Quay opens</hl1></hedline>")}<nitf/>{G2("<headline>Mill turns</headline>", "<inlineXML><p>It turns.</p></inlineXML>")}</list></s:Body></s:Envelope>"""
        );
        Assert.Equal(["Quay opens", "Mill turns"], document.Items.Select(item => item.Headline));
        Assert.Single(document.Dropped);
    }
}
