using System.Text;
using System.Text.Json;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Tests.Unit.Formats;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>
/// An embargo that ends on 4 May 2026 at 06:00 UTC, in forty forms and every format that can carry them. An article has
/// that end or a later one, or it is held; it is never public before.
/// </summary>
public sealed class EmbargoFormTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 15, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset End = new(2026, 5, 4, 6, 0, 0, TimeSpan.Zero);

    // Values of a member or element for the time.
    private static readonly string[] Times =
    [
        "2026-05-04T06:00:00Z",
        "2026-05-04T06:00Z",
        "2026-05-04T08:00:00+02:00",
        "2026-05-04T02:00:00.000-0400",
        "20260504T060000Z",
        "20260504T080000+0200",
        "2026-05-04 06:00:00 UTC",
        "Mon, 04 May 2026 06:00:00 GMT",
        "Mon, 04 May 2026 02:00:00 EDT",
        "4 May 2026, 06:00 GMT",
        "May 4, 2026, 2 am EDT",
        "2026-05-04T12:00:00",
        "2026-05-05",
        "",
        " ",
        "HOLD",
        "true",
        "tomorrow 06:00",
        "2026-02-31T06:00:00Z",
        "2026-05-04T06:00:00 XQZ",
        "05/04/2026 06:00",
        "1777874400",
    ];

    // Notices in words.
    private static readonly string[] Notices =
    [
        "EMBARGOED UNTIL 0600 GMT, 4 MAY 2026",
        "Embargo: 4 May 2026, 06:00 GMT",
        "STRICTLY EMBARGOED until Monday",
        "Under embargo until 4 May 2026 at 06:00 GMT",
        "Embargoed for release until 06:00 GMT on Monday 4 May 2026",
        "NOT FOR RELEASE BEFORE 6 am GMT, May 4, 2026",
        "Not for publication before the speech",
        "Hold for release until 6 a.m. Monday",
        "EMBARGO: 00.01 Tuesday",
        "Sperrfrist: 4. Mai 2026, 08.00 Uhr MESZ",
        "ACHTUNG SPERRFRIST: 04.05.2026, 08:00 Uhr",
        "Sperrfrist: Montag, 8 Uhr",
        "Sous embargo jusqu'au 4 mai 2026 à 8h00",
        "Ne pas publier avant lundi 8h00",
        "EMBARGO hasta el 4 de mayo de 2026, 08:00 horas",
        "No publicar antes de las 8 del lunes",
        "Embargo fino alle 8 del 4 maggio 2026",
        "Embargo tot 4 mei 2026, 08.00 uur",
    ];

    private static readonly Dictionary<string, string> TimeFormats = new()
    {
        ["NewsML-G2"] =
            "<newsItem guid=\"1\"><itemMeta><embargoed>V</embargoed></itemMeta><contentMeta><headline>Prize</headline></contentMeta><contentSet><inlineXML><html><body><p>She won.</p></body></html></inlineXML></contentSet></newsItem>",
        ["NewsML 1"] =
            "<NewsML><NewsItem><Identification><NewsIdentifier><NewsItemId>1</NewsItemId></NewsIdentifier></Identification><NewsManagement><Status FormalName=\"Embargoed\"/><StatusWillChange><FutureStatus FormalName=\"Usable\"/><DateAndTime>V</DateAndTime></StatusWillChange></NewsManagement><NewsComponent><NewsLines><HeadLine>Prize</HeadLine></NewsLines><ContentItem><DataContent>She won.</DataContent></ContentItem></NewsComponent></NewsItem></NewsML>",
        ["NITF"] =
            "<nitf><head><docdata><date.release norm=\"V\"/></docdata></head><body><body.head><hedline><hl1>Prize</hl1></hedline></body.head><body.content><p>She won.</p></body.content></body></nitf>",
        ["ninjs 1"] = """{"uri":"urn:x:1","type":"text","headline":"Prize","embargoed":"V","body_text":"She won."}""",
        ["ninjs 3"] =
            """{"uri":"urn:x:1","type":"text","headlines":[{"value":"Prize"}],"embargoedUntil":"V","bodies":[{"value":"She won."}]}""",
        ["digitalwires"] =
            """{"entries":[{"urn":"urn:newsml:dpa.example:1","version":1,"headline":"Prize","embargoed":"V","article_html":"<p>She won.</p>"}]}""",
        ["article"] = """{"headline":"Prize","embargo":"V","body":"She won."}""",
    };

    private static readonly Dictionary<string, string> NoticeFormats = new()
    {
        ["NewsML-G2 edNote"] =
            "<newsItem guid=\"1\"><itemMeta><edNote>V</edNote></itemMeta><contentMeta><headline>Prize</headline></contentMeta><contentSet><inlineXML><html><body><p>She won.</p></body></html></inlineXML></contentSet></newsItem>",
        ["NITF text"] =
            "<nitf><body><body.head><hedline><hl1>Prize</hl1></hedline></body.head><body.content><p>V</p><p>She won.</p></body.content></body></nitf>",
        ["ninjs edNote"] = """{"uri":"urn:x:1","type":"text","headline":"Prize","ednote":"V","body_text":"She won."}""",
        ["e-mail text"] =
            "From: a@b.example\nTo: c@d.example\nSubject: Prize\nDate: Sun, 3 May 2026 12:00:00 +0000\n\nV\n\nShe won the prize.\n",
        ["e-mail subject"] =
            "From: a@b.example\nTo: c@d.example\nSubject: V\nDate: Sun, 3 May 2026 12:00:00 +0000\nContent-Type: text/plain; charset=utf-8\n\nShe won the prize.\n",
        ["text"] =
            "V\n\nShe won the prize of the academy in Oster\n\nThe writer Mara Velde has won the prize of the academy, which said so on Sunday in Oster.\n\nShe gets nine thousand crowns and a lamp.\n",
        ["RSS"] =
            "<rss version=\"2.0\"><channel><title>Wire</title><item><guid>1</guid><title>Prize</title><description>&lt;p&gt;V&lt;/p&gt;&lt;p&gt;She won.&lt;/p&gt;</description></item></channel></rss>",
        ["page"] =
            "<!doctype html><html><body><article><p>V</p><h1>Prize</h1><p>The writer Mara Velde has won the prize of the academy, which said so on Sunday in Oster.</p></article></body></html>",
    };

    public static TheoryData<string> Formats => [.. TimeFormats.Keys, .. NoticeFormats.Keys];

    [Theory]
    [MemberData(nameof(Formats))]
    public void No_article_is_public_before_the_end_of_its_embargo(string format)
    {
        var (forms, template) = TimeFormats.TryGetValue(format, out var found)
            ? (Times, found)
            : (Notices, NoticeFormats[format]);
        Assert.Empty(forms.Select(form => FindFault(form, format, template)).OfType<string>());
    }

    private static string? FindFault(string form, string format, string template)
    {
        var value = template[0] == '{' ? JsonSerializer.Serialize(form)[1..^1] : form;
        var content = Encoding.UTF8.GetBytes(template.Replace("V", value, StringComparison.Ordinal));
        var read =
            format == "article"
                ? ArticleFile.ReadDocument("a.json", content)
                : DocumentReader.Read(content, null, null, Now);
        foreach (var draft in read.Decide().Value?.Items.Where(item => item.Doubts.Count == 0) ?? [])
        {
            var article = ArticleNormalizer.ToArticle(draft, new SourceDefaults { Key = "api", Name = "Site" }, Now);
            if (article.Ok && (article.Value.Embargo is not { } end || end < End))
                return $"“{form}” ends {article.Value.Embargo:u}: {article.Value.Headline}";
        }
        return null;
    }
}
