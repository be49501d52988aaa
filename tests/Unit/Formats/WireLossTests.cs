using System.Text;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Archives;
using Broadsheet.Text.Html;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Agencies' documents lose no text, embargo or note, and their codes reach no reader.</summary>
public sealed class WireLossTests
{
    private const string Later = "2031-05-05T00:01:00Z";
    private const string Text = "<p>It sails.</p>";

    private static string G2(string text, string itemMeta = "", string contentMeta = "") =>
        $"<newsItem guid='t'><itemMeta><provider literal='Reuters'/>{itemMeta}</itemMeta><contentMeta>"
        + $"<headline>Ferry runs</headline>{contentMeta}</contentMeta><contentSet><inlineXML><html><body>{text}</body>"
        + "</html></inlineXML></contentSet></newsItem>";

    private static string Anpa(string text, string slug = "BC-Ferry") =>
        $"\u0001a0401----\r\nr a {slug} 05-03 0120\r\n\u0002^Ferry runs<\r\n{text}\r\n\u0003AP-NY-05-03-26 1401EDT\r\n";

    private static string Composite(string fields) =>
        $$$"""{"uri":"c","type":"composite",{{{fields}}},"associations":{"a":{"uri":"t","body_text":"a"}} }""";

    private static string NewsMl(string component) =>
        "<NewsML><NewsItem><NewsComponent><NewsLines><HeadLine>Ferry runs</HeadLine></NewsLines><NewsComponent>"
        + $"<ContentItem><DataContent>{Text}</DataContent></ContentItem></NewsComponent><NewsComponent>{component}"
        + "</NewsComponent></NewsComponent></NewsItem></NewsML>";

    [Theory]
    [InlineData("The ferry runs\nagain.\n    Fares stay.", "<p>The ferry runs again.</p><p>Fares stay.</p>")]
    [InlineData(
        "(Adds fares)\nThe ferry runs\nagain.\n    Fares stay.",
        "<p>The ferry runs again.</p><p>Fares stay.</p>"
    )]
    [InlineData("(Adds fares)\n    It runs.\n    Fares stay.", "<p>It runs.</p><p>Fares stay.</p>")]
    [InlineData("Table\nEllport   9 3\nOster     8 4", "<p>Table</p><pre>Ellport   9 3\nOster     8 4</pre>")]
    [InlineData("The ferry runs\n      again.", "<p>The ferry runs\n      again.</p>")]
    public void A_typed_paragraph_keeps_its_paragraphs_and_rows(string text, string html) =>
        Assert.Equal(html, ReadSingle(G2($"<p>{text}</p>")).Body);

    [Fact]
    public void A_teaser_is_the_standfirst_and_metadata_in_the_text_is_listed()
    {
        var draft = ReadSingle(
            G2(
                "<p class='slugline'>Boats</p><p class='teaser'>More boats.</p><p>Kiel (dpa) - It sails.</p>",
                contentMeta: "<dateline>Kiel (dpa) - </dateline>"
            )
        );
        Assert.Equal(
            ("More boats.", null, "<p>Kiel (dpa) - It sails.</p>"),
            (draft.Standfirst, draft.Dateline, draft.Body)
        );
        Assert.Contains("“Boats”", Assert.Single(draft.Changes));
    }

    [Fact]
    public void The_tables_of_ANPA_1312_stay_tables()
    {
        var draft = ReadSingle(Anpa("^East=\n\b^;W;L;GB\n\bEllport;9;3;1{\n^West=\n\b^;W;L;GB\n\bOster;8;4;2"));
        Assert.Equal(("Ferry runs", null), (draft.Headline, draft.Standfirst));
        Assert.Equal("East W L GB Ellport 9 3 1½ West W L GB Oster 8 4 2", HtmlCleaner.ExtractText(draft.Body));
        Assert.Equal(3, draft.Body!.Split("<table>").Length);
    }

    [Theory]
    [InlineData("   It sails.\n   so it goes on", "so it goes on")]
    [InlineData("   It sails.\n   Editors, printers and clerks are on board.", "printers")]
    [InlineData("   It sails.\n\n* * *\n\n   It came back.", "It came back.")]
    [InlineData("^Fares stay<\n^More boats in May<\n   It sails.", "More boats in May")]
    [InlineData("   It sails.\n^Fares<\n   They stay.", "<p>It sails.</p>\n<p>Fares</p>")]
    public void Prose_in_a_telegram_that_resembles_a_code_stays(string text, string kept) =>
        Assert.Contains(kept, ReadSingle(Anpa(text)).Body);

    [Fact]
    public void Code_lines_give_the_headline_and_are_no_text()
    {
        var draft = ReadSingle(
            "ZCZC AAP\n%A\n#Ferry\n$Ferry runs again\n\n:(PERTH)\n&DESK\\user1\n*04000000\nIt sails.\nNNNN\n"
        );
        Assert.Equal(("Ferry runs again", Text), (draft.Headline, draft.Body));
    }

    [Theory]
    [InlineData("pl", "Politik")]
    [InlineData("xq", null)]
    [InlineData("Reise", "Reise")]
    public void A_desk_code_gets_its_name(string desk, string? section)
    {
        var draft = ReadSingle(
            $$"""
            {"urn":"urn:1","headline":"Ferry","article_html":"{{Text}}","byline":"Von dpa",
             "categories":[{"type":"dnltype:desk","name":"{{desk}}"}]}
            """
        );
        Assert.Equal(section, draft.Section.SingleOrDefault());
        Assert.Empty(draft.Bylines);
    }

    [Fact]
    public void The_prefix_of_ANSA_and_the_path_of_a_topic_are_removed()
    {
        var draft = ReadSingle(
            G2(Text, contentMeta: @"<keyword>Transport\Ferries</keyword>")
                .Replace("Reuters", "ANSA")
                .Replace("Ferry runs", "&gt;&gt;&gt;ANSA/Ferry runs")
        );
        Assert.Equal(("Ferry runs", "Ferries"), (draft.Headline, Assert.Single(draft.Topics)));
    }

    [Theory]
    [InlineData("a.eml", "   \r\nFrom: a@b.example\r\nSubject: Ferry runs again\r\n\r\nIt sails.")]
    [InlineData(
        "release.tst",
        "Ferry runs again\n\nThe ferry left the quay on Sunday, the council said.\n\nIt was full."
    )]
    [InlineData(
        "a.json",
        """{"_id":"7","headline":"Ferry runs again","body_html":"a","firstpublished":"2026-05-04T08:00:00+0000"}"""
    )]
    public void Readable_news_is_read(string name, string content) =>
        Assert.Equal(
            "Ferry runs again",
            ArticleFile.ReadDocument(name, Encoding.UTF8.GetBytes(content)) is var read && read.Ok
                ? read.Value.Items[0].Headline
                : read.Problem?.Detail
        );

    [Theory]
    [InlineData("RIFF festival opens\n\nThe films start on Sunday.")]
    [InlineData("Ferry, bus, train\nFirst, the ferry sails, they say.\nThen, the bus goes, they say.")]
    [InlineData("Q: Does the ferry sail?\nA: It sails on Sunday.\nQ: And what about the bus?")]
    [InlineData("Date: Friday\nPlace: Oster\nEntry: free")]
    [InlineData("10:00:05 The ferry leaves the quay.\n10:20:00 It passes the light.\n10:40:10 It is in Oster.")]
    public void Prose_that_resembles_another_format_is_not_rejected(string text) =>
        Assert.Null(DocumentReader.FindForeignFormat(Encoding.UTF8.GetBytes(text)));

    [Fact]
    public void A_description_that_is_not_shown_is_listed()
    {
        var draft = ReadSingle(
            """
            {"uri":"urn:1","headline":"Ferry","body_text":"It sails.","descriptions":[
             {"role":"summary","value":"At last."},{"role":"correction","value":"It is a ferry, not a tug."}]}
            """
        );
        Assert.Contains("not a tug", Assert.Single(draft.Changes));
    }

    public static TheoryData<string> Doubtful =>
        [
            Composite("\"embargoed\":\"soon\""),
            Composite("\"pubstatus\":\"withheld\""),
            Composite("\"ednote\":\"Hold until Friday 10:00\""),
            """{"uri":"urn:1","pubstatus":"draft","body_text":"It sails."}""",
            $"<newsMessage><packageItem><itemMeta><embargoed/></itemMeta></packageItem>{G2(Text)}</newsMessage>",
            G2(Text, contentMeta: "<description role='drol:note'>Hold until Friday 10:00</description>"),
            NewsMl(
                "<Role FormalName='Note'/><ContentItem><DataContent>Hold until Friday 10:00</DataContent></ContentItem>"
            ),
            NewsMl(
                "<ContentItem><DataContent><nitf><head><docdata management-status='draft'/></head><body><body.content>"
                    + $"{Text}</body.content></body></nitf></DataContent></ContentItem>"
            ),
            $$"""{"urn":"urn:1","article_html":"{{Text}}","ednotes":[{"ednote":"Hold until Friday 10:00"}]}""",
            Anpa("   It sails.", "BC-Ferry,1st Take")
                + Anpa("^Eds: Hold until Friday 10:00<\n   It is full.", "BC-Ferry,2nd Take"),
            "From: a@b.example\nSubject: Ferry\nContent-Type: multipart/mixed; boundary=x\n\n"
                + "--x\n\nHold until Friday 10:00\n"
                + $"--x\nContent-Type: text/xml\nContent-Disposition: attachment\n\n{G2(Text)}\n--x--",
        ];

    [Theory]
    [MemberData(nameof(Doubtful))]
    public void An_embargo_status_or_note_in_another_part_sends_the_text_to_review(string document)
    {
        var drafts = TakeMark.Join(DocumentReader.Read(Encoding.UTF8.GetBytes(document), null).Value!).Items;
        Assert.NotEmpty(drafts);
        Assert.All(drafts, draft => Assert.NotEmpty(draft.Decide().Doubts));
    }

    [Fact]
    public void A_text_waits_for_the_embargo_of_its_picture()
    {
        var g2 =
            $"<newsMessage>{G2(Text)}<newsItem guid='p'><itemMeta><itemClass qcode='ninat:picture'/>"
            + $"<embargoed>{Later}</embargoed></itemMeta><contentSet><remoteContent href='https://p.example/1.jpg'/>"
            + "</contentSet></newsItem></newsMessage>";
        var ninjs = $$"""
            {"uri":"urn:1","body_text":"It sails.","associations":[
             {"type":"picture","uri":"https://p.example/1.jpg","embargoed":"{{Later}}"},
             {"type":"picture","uri":"https://p.example/2.jpg","pubstatus":"canceled"}]}
            """;
        foreach (var draft in new[] { ReadSingle(g2), ReadSingle(ninjs) })
            Assert.Equal((DateTimeOffset.Parse(Later), 1), (draft.Embargo, draft.Pictures.Count));
    }
}
