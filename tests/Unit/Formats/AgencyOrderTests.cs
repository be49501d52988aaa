using System.Globalization;
using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Kills, withheld items, embargoes and expiry as each agency format writes them.</summary>
public sealed class AgencyOrderTests
{
    private const string Time = "2026-05-04T06:00:00Z";

    private const string ApText = """
        <nitf><head><docdata><doc-id regsrc="AP"/><date.issue norm="20260504T060000Z"/></docdata></head>
        <body><body.head><hedline><hl1>Ferry sails</hl1></hedline></body.head>
        <body.content><p>It sails again.</p></body.content></body></nitf>
        """;

    private static readonly DateTimeOffset Moment = DateTimeOffset.Parse(Time, CultureInfo.InvariantCulture);

    public static TheoryData<string> Formats => ["AP", "ninjs", "G2", "NewsML", "NITF"];

    [Theory]
    [MemberData(nameof(Formats))]
    [InlineData("dpa")]
    public void A_withheld_item_withdraws_its_story_even_with_a_flawed_field(string format)
    {
        var (story, order) = (
            WireSample.ReadSingle(Create(format)),
            WireSample.ReadSingle(Create(format, "withheld", "soon"))
        );
        Assert.Equal((ArticleStatus.Published, null), (story.Status, story.Expires));
        Assert.Equal((story.Guid, ArticleStatus.Withdrawn, true), (order.Guid, order.Status, order.IsWithheld));
        Assert.Equal(Moment, order.Updated ?? order.FirstPublished);
    }

    [Theory]
    [MemberData(nameof(Formats))]
    public void An_expiry_is_read_or_holds_its_item(string format)
    {
        Assert.Equal(Moment, WireSample.ReadSingle(Create(format, expires: Time)).Expires);
        Assert.Equal(Moment.AddHours(18), WireSample.ReadSingle(Create(format, expires: "2026-05-04")).Expires);
        Assert.Null(WireSample.ReadSingle(Create(format, expires: "9999-12-31T23:59:59Z")).Expires);
        Assert.Contains("“soon”", WireSample.ReadDoubts(Create(format, expires: "soon")));
    }

    [Fact]
    public void An_embargoed_AP_item_is_scheduled_if_it_has_a_time()
    {
        var item = Create("AP", "embargoed");
        Assert.Contains("without an end", WireSample.ReadDoubts(item));
        Assert.Equal(Moment, WireSample.ReadSingle(item.Insert(1, $"\"embargoed\":\"{Time}\",")).Embargo);
    }

    [Fact]
    public void A_withheld_picture_does_not_appear_with_its_text()
    {
        var message = $"""
            <newsMessage><itemSet>{Create("G2")}<newsItem guid="p"><itemMeta><itemClass qcode="ninat:picture"/>
            <pubStatus qcode="stat:usable" /></itemMeta><contentSet>
            <remoteContent href="https://wire.example/p.jpg" contenttype="image/jpeg"/></contentSet></newsItem>
            </itemSet></newsMessage>
            """;
        Assert.Single(WireSample.ReadSingle(message).Pictures);
        Assert.Empty(WireSample.ReadAll(message.Replace("usable\" />", "withheld\"/>")).Items[0].Pictures);
    }

    [Theory]
    [InlineData("b.xml", "Ferry", "Ferry", true)]
    [InlineData("a.xml", "Ferry", "Boat", true)]
    [InlineData("b.xml", "Ferry", "Boat", false)]
    [InlineData("b.xml", "20260504", "20260505", false)]
    public void An_AP_text_joins_only_its_own_item(string name, string from, string to, bool isPair)
    {
        var json = Encoding.UTF8.GetBytes(Create("AP").Replace("body_text", "unused"));
        var files = ApMediaPairs.Join([(name, Encoding.UTF8.GetBytes(ApText.Replace(from, to))), ("a.json", json)]);
        Assert.Equal(isPair ? [false] : [true, true], files.Select(file => file.IsHalf));
        if (!isPair)
            return;
        var story = WireSample.ReadSingle(Encoding.UTF8.GetString(files[0].Content));
        Assert.Equal(("1", "<p>It sails again.</p>"), (story.Guid, story.Body));
    }

    [Fact]
    public void Half_an_AP_text_is_not_published()
    {
        var text = JsonSerializer.Serialize(ApText[..^40]);
        var item = Create("AP").Replace("body_text", "unused").Insert(1, $"\"nitf\":{text},");
        Assert.Contains("breaks off", WireSample.ReadProblem(item));
    }

    private static string Create(string format, string status = "usable", string expires = "") =>
        format switch
        {
            "AP" => Create("ninjs", status, expires).Insert(1, "\"altids\":{\"itemid\":\"1\"},"),
            "ninjs" => $$"""
                {"uri":"urn:1","type":"text","pubstatus":"{{status}}","versioncreated":"{{Time}}",
                "expires":"{{expires}}","headline":"Ferry sails","body_text":"It sails."}
                """,
            "dpa" => $$"""
                {"urn":"urn:1","pubstatus":"{{status}}","version_created":"{{Time}}",
                "headline":"Ferry sails","article_html":"<p>It sails.</p>"}
                """,
            "G2" => $"""
                <newsItem guid="1"><itemMeta><versionCreated>{Time}</versionCreated><pubStatus qcode="stat:{status}"/>
                <expires>{expires}</expires></itemMeta><contentMeta><headline>Ferry sails</headline></contentMeta>
                <contentSet><inlineData>It sails.</inlineData></contentSet></newsItem>
                """,
            "NewsML" => $"""
                <NewsML><NewsItem><Identification><NewsIdentifier><NewsItemId>1</NewsItemId></NewsIdentifier>
                </Identification><NewsManagement><ThisRevisionCreated>{Time}</ThisRevisionCreated>
                <Status FormalName="{status}"/><StatusWillChange><FutureStatus FormalName="Canceled"/>
                <DateAndTime>{expires}</DateAndTime></StatusWillChange></NewsManagement><NewsComponent>
                <NewsLines><HeadLine>Ferry sails</HeadLine></NewsLines><ContentItem><MediaType FormalName="Text"/>
                <DataContent><p>It sails.</p></DataContent></ContentItem></NewsComponent></NewsItem></NewsML>
                """,
            _ => ApText
                .Replace("regsrc", "id-string")
                .Replace("<docdata>", $"<docdata management-status='{status}'><date.expire norm='{expires}'/>"),
        };
}
