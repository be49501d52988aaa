using System.IO.Compression;
using System.Text;
using Broadsheet.Formats.Agency;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>
/// Documents of every kind: known ones are read, others are refused with a sentence that says what they are.
/// </summary>
public sealed class DocumentReaderTests
{
    private const string Mail = """
        Received: from mx.example by in.example; Sun, 3 May 2026 12:00:01 +0200
        From: "Press Office" <press@city.example>
        To: desk@paper.example
        Subject: =?utf-8?Q?Fwd:_Br=C3=BCcke_in_Oster_ist_offen?=
        Date: Sun, 3 May 2026 12:00:00 +0200
        Message-ID: <1@city.example>
        MIME-Version: 1.0
        Content-Type: text/plain; charset=utf-8
        Content-Transfer-Encoding: 8bit

        ---------- Forwarded message ---------
        From: Mayor <mayor@city.example>
        Subject: Brücke

        Die Brücke ist seit Sonntag offen.
        Autos fahren wieder.

        Die Stadt feierte.

        --\u0020
        Press Office, press@city.example
        """;

    [Theory]
    [InlineData("id,title,body\n1,Bridge,Open\n2,Ferry,Closed", "table")]
    [InlineData("Name;Ort;Jahr\nMara;Oster;1999\nJonas;Lom;2001", "table")]
    [InlineData("title\tbody\nBridge\tOpen\nFerry\tClosed", "table")]
    [InlineData(
        "2026-05-03 10:00:00 INFO started\n2026-05-03 10:00:01 WARN slow\n2026-05-03 10:00:02 INFO done",
        "log"
    )]
    [InlineData("using System;\nnamespace A;\npublic class B {\n    int c = 1;\n}", "source code")]
    [InlineData("import os\nimport sys\n\ndef main():\n    print('x')\n", "source code")]
    [InlineData("#!/bin/sh\necho hello\n", "source code")]
    [InlineData("[site]\nname = Oster\nport = 80\nhost = a.example\n", "settings")]
    [InlineData("BEGIN:VCALENDAR\nVERSION:2.0\nEND:VCALENDAR", "calendar")]
    [InlineData("WEBVTT\n\n00:00.000 --> 00:02.000\nHello", "subtitles")]
    [InlineData("%PDF-1.7 ...", "PDF")]
    [InlineData("bplist00 WebMainResource", "Safari")]
    [InlineData("--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n<nitf/>\r\n--b--", "web form")]
    [InlineData("[InternetShortcut]\r\nURL=https://a.example/1", "link")]
    [InlineData("https://a.example/1\n", "link")]
    [InlineData("# Bridge opens\n\nThe **bridge** is open.", "Markdown")]
    [InlineData("---\ntitle: Bridge opens\ndate: 2026-05-03\n---\nThe bridge is open.", "Markdown")]
    [InlineData("{\\rtf1\\ansi Bridge opens}", "RTF")]
    [InlineData("""{"type":"FeatureCollection","features":[]}""", "no kind that is known")]
    [InlineData("<urlset><url><loc>https://a.example/1</loc></url></urlset>", "sitemap")]
    [InlineData("<opml version=\"2.0\"><body/></opml>", "OPML")]
    [InlineData("<invoice><total>7</total></invoice>", "no agency format")]
    public void A_document_of_another_kind_is_refused_with_a_sentence_that_says_what_it_is(string text, string word)
    {
        foreach (var type in new[] { null, "text/plain", "application/octet-stream" })
            Assert.Contains(word, WireSample.ReadProblem(text, type));
    }

    [Theory]
    [InlineData("Von: Oda <oda@port.example>\nAn: Desk\nBetreff: Hafen\n\nDer Hafen ist offen.", "e-mail")]
    [InlineData("Objet : Port\nDe : Oda\n\nLe port est ouvert depuis lundi.", "e-mail")]
    [InlineData("{\"guid\":\"1\",\"body_text\":\"It is open.\",\"state\":\"spiked\"}", "spiked")]
    [InlineData(
        "{\"guid\":\"1\",\"body_text\":\"It is open.\",\"flags\":{\"marked_for_not_publication\":true}}",
        "not for publication"
    )]
    public void Documents_that_are_not_meant_for_readers_are_rejected_or_in_doubt(string document, string reason) =>
        Assert.Contains(
            reason,
            DocumentReader.Read(Encoding.UTF8.GetBytes(document), "text/plain") is var read && read.Ok
                ? Assert.Single(read.Value.Items[0].Doubts)
                : read.Problem?.Detail
        );

    [Fact]
    public void Fractions_and_names_of_NITF_keep_their_parts_apart()
    {
        var document =
            """
            <nitf><body><body.head><hedline><hl1>Rates</hl1></hedline></body.head><body.content><p>
            <person><name.given>Oda</name.given><name.family>Finnmark</name.family></person>
            pays 1<frac><numer>3</numer><denom>4</denom></frac> per cent.</p></body.content></body></nitf>
            """u8;
        var (drafts, _) = DocumentReader.Read(document.ToArray(), "text/xml").Value!;
        Assert.Equal("Oda Finnmark pays 1 3/4 per cent.", HtmlCleaner.ExtractText(drafts[0].Body));
    }

    [Theory]
    [InlineData("word/document.xml", "Word")]
    [InlineData("xl/workbook.xml", "spreadsheet")]
    [InlineData("readme.txt", "archive")]
    public void An_archive_is_named_by_what_is_in_it(string entry, string word)
    {
        using var stream = new MemoryStream();
        using (var archive = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true))
            archive.CreateEntry(entry);
        var read = DocumentReader.Read(stream.ToArray(), "text/plain");
        Assert.Contains(word, read.Problem!.Detail);
        Assert.Equal(415, read.Problem.Status);
    }

    [Fact]
    public void News_by_e_mail_has_no_header_address_or_signature_in_it()
    {
        var draft = WireSample.ReadSingle(Mail.Replace("\\u0020", " "), "text/plain");
        Assert.Equal("Brücke in Oster ist offen", draft.Headline);
        Assert.Equal(
            "<p>Die Brücke ist seit Sonntag offen. Autos fahren wieder.</p><p>Die Stadt feierte.</p>",
            draft.Body
        );
        Assert.Empty(draft.Bylines);
        Assert.Equal(10, draft.FirstPublished!.Value.UtcDateTime.Hour);
    }

    [Fact]
    public void Attached_pictures_and_documents_of_an_e_mail_are_taken()
    {
        var picture = Convert.ToBase64String([0xFF, 0xD8, 0xFF, 0xE0]);
        var mail = $"""
            From: a@b.example
            Subject: Bridge opens
            MIME-Version: 1.0
            Content-Type: multipart/mixed; boundary=x

            --x
            Content-Type: text/plain

            The bridge is open.
            --x
            Content-Type: image/jpeg; name="bridge.jpg"
            Content-Disposition: attachment; filename="bridge.jpg"
            Content-Transfer-Encoding: base64

            {picture}
            --x--
            """;
        var document = WireSample.ReadAll(mail, "message/rfc822");
        var file = Assert.Single(document.Files);
        Assert.Equal(file.Address, Assert.Single(document.Items[0].Pictures).Address);
    }

    [Theory]
    [InlineData("The quay is open.\n\nBoats sail.\n\nKind regards,\nAda Holm\nTel. 555 0100\nada@b.example", null)]
    [InlineData("This message needs a program that shows HTML.", "<p>The quay is open.</p><p>Boats sail.</p>")]
    [InlineData(
        null,
        "<table><tr><td><p>The quay is open.</p><p>Boats sail.</p><p><span>Best regards</span></p><p>Ada Holm</p></td></tr></table>"
    )]
    [InlineData(
        null,
        "<p>The quay is open.</p><p>Boats sail.</p><p>To unsubscribe, <a href='https://b.example/?u=7'>click</a></p>"
    )]
    public void An_e_mail_ends_before_its_greeting_and_is_the_part_with_the_text(string? plain, string? html)
    {
        var parts = new[] { ("plain", plain), ("html", html) }
            .Where(part => part.Item2 is not null)
            .Select(part => $"--x\nContent-Type: text/{part.Item1}; charset=utf-8\n\n{part.Item2}\n");
        var draft = WireSample.ReadSingle(
            "From: a@b.example\nSubject: Quay opens\nMIME-Version: 1.0\nContent-Type: multipart/alternative; boundary=x\n\n"
                + string.Concat(parts)
                + "--x--\n"
        );
        Assert.Equal("The quay is open. Boats sail.", HtmlCleaner.ExtractText(draft.Body));
    }

    [Fact]
    public void Data_in_the_text_of_an_e_mail_are_read_as_such_and_never_shown()
    {
        const string Mail = "From: a@b.example\nSubject: Wire\nContent-Type: text/plain\n\n";
        Assert.Equal(
            "Quay opens",
            WireSample
                .ReadSingle(Mail + """{"uri":"urn:d:1","headline":"Quay opens","body_text":"Boats sail."}""")
                .Headline
        );
        Assert.Contains(
            "no kind",
            WireSample.ReadProblem(Mail + """{"Headline":["Quay opens"],"User":["a@b.example"]}""")
        );
    }

    [Fact]
    public void Of_a_forwarded_press_release_only_its_text_is_taken()
    {
        var draft = WireSample.ReadSingle(
            "From: a@b.example\nSubject: Fwd: Press release: Quay opens\nContent-Type: text/plain\n\nPlease run this.\n\n"
                + "-----Original Message-----\nFrom: Port <port@b.example>\nSent: Monday\nSubject: Quay opens\n\n"
                + "FOR IMMEDIATE RELEASE\n\nThe quay is open.\n\nBoats sail.\n\nMedia contact: Ada Holm, ada@b.example\n"
        );
        Assert.Equal(("Quay opens", "<p>The quay is open.</p><p>Boats sail.</p>"), (draft.Headline, draft.Body));
    }

    [Theory]
    [InlineData(
        "Content-Type: multipart/report; boundary=x\n\n--x\nContent-Type: text/plain\n\nFailed.\n--x--",
        "delivery report"
    )]
    [InlineData("Auto-Submitted: auto-replied\n\nI am away.", "automatic reply")]
    [InlineData("Content-Type: text/plain\n\n", "no text")]
    public void An_e_mail_that_is_no_news_is_refused(string rest, string word) =>
        Assert.Contains(word, WireSample.ReadProblem("From: a@b.example\nSubject: Hello\nMIME-Version: 1.0\n" + rest));

    [Fact]
    public void A_feed_sent_as_a_document_gives_its_articles()
    {
        var rss = WireSample.ReadAll(
            """<?xml version="1.0"?><rss version="2.0"><channel><title>Oster Gazette</title><link>https://oster.example/</link><item><title>Bridge opens</title><link>/news/1</link><description>The bridge is open.</description></item><item><title>Ferry stops</title><link>/news/2</link><description>It has stopped.</description></item></channel></rss>"""
        );
        Assert.Equal(
            ["https://oster.example/news/1", "https://oster.example/news/2"],
            rss.Items.Select(item => item.Address)
        );
        Assert.Equal("Oster Gazette", rss.Items[0].SourceName);
        Assert.Equal(
            "Bridge opens",
            WireSample
                .ReadSingle(
                    """{"version":"https://jsonfeed.org/version/1.1","title":"Gazette","items":[{"id":"1","title":"Bridge opens","content_text":"It is open."}]}"""
                )
                .Headline
        );
    }

    [Fact]
    public void Only_the_published_posts_of_a_WordPress_export_are_articles()
    {
        var document = WireSample.ReadAll(
            """
            <rss version="2.0" xmlns:wp="http://wordpress.org/export/1.2/" xmlns:content="http://purl.org/rss/1.0/modules/content/" xmlns:dc="http://purl.org/dc/elements/1.1/"><channel><title>Blog</title><link>https://blog.example</link><wp:wxr_version>1.2</wp:wxr_version>
            <wp:author><wp:author_login>mvelde</wp:author_login><wp:author_display_name>Mara Velde</wp:author_display_name></wp:author>
            <item><title>Bridge opens</title><link>https://blog.example/1</link><dc:creator>mvelde</dc:creator><content:encoded><![CDATA[The bridge is <em>open</em>.

            https://www.youtube.com/watch?v=abcdefghijk

            [dropcap]C[/dropcap]ars [sic] drive. [gallery ids="1,2"][highlight]Slowly.[/highlight][note kind="x"][/note]]]></content:encoded><wp:post_id>1</wp:post_id><wp:post_type>post</wp:post_type><wp:status>publish</wp:status><wp:postmeta><wp:meta_key>_thumbnail_id</wp:meta_key><wp:meta_value>9</wp:meta_value></wp:postmeta></item>
            <item><title>Secret plans</title><content:encoded>Not yet.</content:encoded><wp:post_id>2</wp:post_id><wp:post_type>post</wp:post_type><wp:status>draft</wp:status></item>
            <item><title>Locked</title><content:encoded>For members.</content:encoded><wp:post_type>post</wp:post_type><wp:status>publish</wp:status><wp:post_password>x</wp:post_password></item>
            <item><title>bridge</title><wp:post_id>9</wp:post_id><wp:post_type>attachment</wp:post_type><wp:status>inherit</wp:status><wp:attachment_url>https://blog.example/bridge.jpg</wp:attachment_url></item>
            </channel></rss>
            """
        );
        var draft = Assert.Single(document.Items);
        Assert.Equal(("Bridge opens", "Mara Velde"), (draft.Headline, Assert.Single(draft.Bylines)));
        Assert.Contains("<p>Cars [sic] drive. Slowly.</p>", HtmlCleaner.Clean(draft.Body, null).Value!.Html);
        Assert.Contains("<a href=\"https://www.youtube.com/watch?v=abcdefghijk\">", draft.Body);
        Assert.DoesNotContain("gallery", draft.Body);
        Assert.Equal("https://blog.example/bridge.jpg", Assert.Single(draft.Pictures).Address);
        Assert.Contains(document.Dropped, reason => reason.Contains("“Secret plans” was left out. It is a draft."));
        Assert.Contains(document.Dropped, reason => reason.Contains("“Locked” was left out. It is protected"));
    }

    [Fact]
    public void A_saved_page_is_still_read_as_one()
    {
        var draft = WireSample.ReadSingle(
            "News › World\n\nBridge in Oster opens after three years of works\n\nBy Mara Velde, 3 May 2026\n\nThe bridge over the river is open again, and cars drive over it since Sunday morning.\n\nThe city celebrated until late at night, with music and lanterns on both banks.",
            "text/plain"
        );
        Assert.Equal("Bridge in Oster opens after three years of works", draft.Headline);
        Assert.Equal(
            "Bridge opens",
            DocumentReader
                .Read(
                    Encoding.UTF8.GetBytes(
                        "<!doctype html><html><body><article><h1>Bridge opens</h1><p>The bridge over the river is open again, and cars drive over it since Sunday.</p></article></body></html>"
                    ),
                    "text/plain"
                )
                .Value!.Items[0]
                .Headline
        );
    }
}
