using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Tests.Unit.Formats;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>
/// A notice of an embargo holds an article wherever an agency puts it. News about other embargoes are not held.
/// </summary>
public sealed class EmbargoPlaceTests
{
    private const string Notice = "EMBARGOED until 0001 GMT, 5 May 2031";

    private static Result<AgencyDocument> Read(string document) =>
        DocumentReader.Read(Encoding.UTF8.GetBytes(document), null).Decide();

    private static string Ninjs(string members) =>
        $$"""{"uri":"urn:e:1","headline":"Mill report","body_html":"<p>It turns.</p>",{{members}}}""";

    private static string Nitf(string headline, string content) =>
        "<nitf><head><docdata><doc-id id-string=\"e-2\"/></docdata></head><body><body.head><hedline>"
        + $"<hl1>{headline}</hl1></hedline></body.head><body.content>{content}</body.content></body></nitf>";

    private static string G2(string itemMeta, string contentMeta, string content) =>
        "<newsItem xmlns=\"http://iptc.org/std/nar/2006-10-01/\" guid=\"e-3\"><itemMeta>"
        + $"<itemClass qcode=\"ninat:text\"/>{itemMeta}</itemMeta><contentMeta><headline>Mill report</headline>"
        + $"{contentMeta}</contentMeta><contentSet><inlineXML>{content}</inlineXML></contentSet></newsItem>";

    public static TheoryData<string> Documents =>
        [
            Ninjs($"\"title\":\"{Notice}\""),
            Ninjs($"\"usageterms\":\"{Notice}\""),
            Ninjs($"\"description_text\":\"{Notice}\""),
            Ninjs("\"embargo\":\"2031-05-05T00:01:00+0000\""),
            Ninjs("\"schedule_settings\":{\"utc_embargo\":\"2031-05-05T00:01:00+0000\"}"),
            Ninjs("\"ednote\":\"Under embargo\""),
            Ninjs("\"x\":1").Replace("It turns.</p>", $"It turns.</p><p>{Notice}</p>"),
            Ninjs("\"x\":1").Replace("Mill report", $"{Notice}: Mill report"),
            Nitf($"{Notice} - Mill report", "<p>It turns.</p>"),
            Nitf("Mill report", $"<note noteclass=\"editorsnote\"><p>{Notice}</p></note><p>It turns.</p>"),
            Nitf("Mill report", $"<ednote>{Notice}</ednote><p>It turns.</p>"),
            G2($"<instruction>{Notice}</instruction>", "", "<p>It turns.</p>"),
            G2("", $"<description role=\"drol:note\">{Notice}</description>", "<p>It turns.</p>"),
            G2("", "", $"<p class=\"ednote\"><b>{Notice}</b></p><p>It turns.</p>"),
            $"From: a@b.example\nSubject: Mill report\n\nIt turns.\n\n{Notice}\n",
            $"<rss version=\"2.0\"><channel><item><title>{Notice}: Mill report</title></item></channel></rss>",
        ];

    [Theory]
    [MemberData(nameof(Documents))]
    public void A_notice_holds_the_article_wherever_it_stands(string document)
    {
        var draft = Assert.Single(Read(document).Value!.Items);
        Assert.True(draft.Doubts.Count > 0 || draft.Embargo == new DateTimeOffset(2031, 5, 5, 0, 1, 0, TimeSpan.Zero));
    }

    [Theory]
    [InlineData("Norland lifts its embargo on fish", "The embargo, in force until May, hit Lowmere hard.")]
    [InlineData("Embargo hits Lowmere", "Ministers agreed: embargo or not, boats sail on 5 May.")]
    [InlineData("Brücke öffnet später", "Die Brücke bleibt zu - nicht vor Mai, sagt die Stadt.")]
    public void News_of_other_embargoes_are_not_held(string headline, string text)
    {
        foreach (
            var document in new[]
            {
                Nitf(headline, $"<p>It turns.</p><p>{text}</p>"),
                Ninjs("\"keywords\":[\"embargo\"]")
                    .Replace("Mill report", headline)
                    .Replace("It turns.", "It turns.</p><p>" + text),
            }
        )
            Assert.True(Assert.Single(Read(document).Value!.Items) is { Embargo: null, Doubts: [] });
    }
}
