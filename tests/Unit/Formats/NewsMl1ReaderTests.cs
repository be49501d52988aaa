using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>NewsML 1 in the manners of several agencies.</summary>
public sealed class NewsMl1ReaderTests
{
    // Flat: news lines beside the text, subject codes without names.
    private const string Flat = """
        <?xml version="1.0" encoding="utf-8"?>
        <NewsML Version="1.2"><NewsEnvelope><DateAndTime>20260503T100000Z</DateAndTime></NewsEnvelope>
        <NewsItem><Identification><NewsIdentifier><ProviderId>wire.example</ProviderId><DateId>20260503</DateId><NewsItemId>TX-1</NewsItemId><RevisionId PreviousRevision="0" Update="N">1</RevisionId><PublicIdentifier>urn:newsml:wire.example:20260503:TX-1:1</PublicIdentifier></NewsIdentifier><NameLabel>bridge-opening</NameLabel></Identification>
        <NewsManagement><NewsItemType FormalName="News"/><FirstCreated>20260503T100000Z</FirstCreated><ThisRevisionCreated>20260503T110000Z</ThisRevisionCreated><Status FormalName="STATUS"/>CHANGE<Urgency FormalName="3"/></NewsManagement>
        <NewsComponent><NewsLines><HeadLine>Bridge opens in Oster</HeadLine><ByLine>By Mara Velde</ByLine><DateLine>OSTER, May 3 (Wire) - </DateLine><SlugLine>bridge-opening</SlugLine></NewsLines>
        <DescriptiveMetadata><Language FormalName="en"/><SubjectCode><Subject FormalName="04000000"/></SubjectCode><SubjectCode><SubjectDetail FormalName="15054000"/></SubjectCode><Property FormalName="Keyword" Value="bridges"/></DescriptiveMetadata>
        <ContentItem><MediaType FormalName="Text"/><DataContent><p>The bridge is open.</p><p>Cars drive.</p></DataContent></ContentItem></NewsComponent></NewsItem></NewsML>
        """;

    private static string Create(string status, string change = "") =>
        Flat.Replace("STATUS", status).Replace("CHANGE", change);

    [Fact]
    public void A_flat_item_is_read_with_its_news_lines()
    {
        var draft = WireSample.ReadSingle(Create("Usable"));
        Assert.Equal(
            ("urn:newsml:wire.example:20260503:TX-1", "Bridge opens in Oster", "Mara Velde", 3, "en"),
            (draft.Guid, draft.Headline, Assert.Single(draft.Bylines), draft.Urgency, draft.Language)
        );
        Assert.Equal("<p>The bridge is open.</p>\n<p>Cars drive.</p>", HtmlCleaner.Clean(draft.Body, null).Value?.Html);
        Assert.Equal((10, 11), (draft.FirstPublished!.Value.Hour, draft.Updated!.Value.Hour));
    }

    [Fact]
    public void Subject_codes_get_their_names_in_the_language_of_the_article()
    {
        Assert.Equal(
            ["Economy, business and finance", "Sport", "bridges"],
            WireSample.ReadSingle(Create("Usable")).Topics
        );
        var french = Create("Usable").Replace("FormalName=\"en\"", "FormalName=\"fr\"");
        Assert.Equal(["Économie", "Sport", "bridges"], WireSample.ReadSingle(french).Topics);
    }

    [Fact]
    public void Two_leads_beside_one_body_are_one_article()
    {
        static string Part(string role, string text) =>
            $"<NewsComponent><Role FormalName='{role}'/><ContentItem><Format FormalName='Text'/>"
            + $"<DataContent>{text}</DataContent></ContentItem></NewsComponent>";
        var document = WireSample.ReadAll(
            "<NewsML><NewsItem><Identification><NewsIdentifier><NewsItemId>9</NewsItemId></NewsIdentifier>"
                + "</Identification><NewsComponent><NewsLines><HeadLine>De brug is open</HeadLine></NewsLines>"
                + Part("Lead", "Na drie jaar rijden er weer auto's.")
                + Part("Lead", "De stad betaalde negen miljoen.")
                + Part("Body", "De stad viert feest.")
                + "</NewsComponent></NewsItem></NewsML>"
        );
        var draft = Assert.Single(document.Items);
        Assert.Equal("Na drie jaar rijden er weer auto's. De stad betaalde negen miljoen.", draft.Standfirst);
        Assert.Equal("<p>De stad viert feest.</p>", draft.Body);
    }

    [Fact]
    public void Title_lead_and_body_beside_each_other_are_one_article()
    {
        static string Part(string role, string text) =>
            $"<NewsComponent><Role FormalName='{role}'/><ContentItem><Format FormalName='Text'/>"
            + $"<DataContent>{text}</DataContent></ContentItem></NewsComponent>";
        static string Article(string language, string title, string lead, string body) =>
            $"<NewsComponent xml:lang='{language}'><NewsLines><HeadLine>{title}</HeadLine></NewsLines>"
            + $"{Part("Title", title)}{Part("Lead", lead)}{Part("Body", body)}</NewsComponent>";
        var document = WireSample.ReadAll(
            "<NewsML><NewsItem><Identification><NewsIdentifier><NewsItemId>9</NewsItemId></NewsIdentifier>"
                + "</Identification><NewsManagement><Status FormalName='USABLE'/></NewsManagement><NewsComponent>"
                + Article("nl", "De brug is open", "Na drie jaar rijden er weer auto's.", "De stad viert feest.")
                + Article("fr", "Le pont est ouvert", "", "La ville fait la fête.")
                + "</NewsComponent></NewsItem></NewsML>"
        );
        Assert.Empty(document.Dropped);
        Assert.Equal(
            [
                ("De brug is open", "Na drie jaar rijden er weer auto's.", "<p>De stad viert feest.</p>", "nl"),
                ("Le pont est ouvert", null, "<p>La ville fait la fête.</p>", "fr"),
            ],
            document.Items.Select(item => (item.Headline, item.Standfirst, item.Body, item.Language))
        );
    }

    [Fact]
    public void A_picture_in_the_component_of_the_text_belongs_to_the_article()
    {
        var item = Create("Usable")
            .Replace(
                "</ContentItem>",
                "</ContentItem><ContentItem Href='http://cdn.example/a.jpg'><MediaType FormalName='Picture'/>"
                    + "<Property FormalName='caption' value='The bridge'/></ContentItem>"
            );
        var picture = Assert.Single(WireSample.ReadSingle(item).Pictures);
        Assert.Equal(("http://cdn.example/a.jpg", "The bridge"), (picture.Address, picture.Caption));
    }

    [Fact]
    public void A_comment_without_a_zone_is_read_in_the_time_of_the_agency_and_waits()
    {
        var item = Create("Embargoed")
            .Replace("<NewsComponent>", "<Comment> Embargoed to 0001 Tuesday May 05 </Comment><NewsComponent>")
            .Replace(
                "<DescriptiveMetadata>",
                "<AdministrativeMetadata><Provider><Party FormalName='The Press Association'/></Provider>"
                    + "</AdministrativeMetadata><DescriptiveMetadata>"
            );
        Assert.Equal(new DateTimeOffset(2026, 5, 4, 23, 1, 0, TimeSpan.Zero), WireSample.ReadSuggestedTime(item));
    }

    [Fact]
    public void A_multimedia_item_has_one_text_with_the_pictures_beside_it()
    {
        var draft = WireSample.ReadSingle(
            """
            <NewsML><NewsItem><Identification><NewsIdentifier><ProviderId>efe.example</ProviderId><DateId>20260503</DateId><NewsItemId>7</NewsItemId></NewsIdentifier></Identification>
            <NewsManagement><Status FormalName="Usable"/></NewsManagement>
            <NewsComponent><NewsLines><HeadLine>El puente abre</HeadLine></NewsLines>
              <NewsComponent><Role FormalName="Content list"/><NewsComponent><Role FormalName="Main"/><NewsLines><SubHeadLine>Tras tres años de obras</SubHeadLine></NewsLines>
                <ContentItem><MimeType FormalName="text/vnd.IPTC.NITF"/><DataContent><nitf><head><docdata><key-list><keyword key="puentes"/></key-list></docdata></head><body><body.head><hedline><hl1>El puente abre</hl1></hedline></body.head><body.content><p>Ya pasan coches.</p></body.content></body></nitf></DataContent></ContentItem></NewsComponent></NewsComponent>
              <NewsComponent><NewsComponent><NewsComponent><Role FormalName="Main"/>
                <ContentItem Href="https://cdn.example/small.jpg"><MediaType FormalName="Photo"/><Characteristics><Property FormalName="Width" Value="200"/></Characteristics></ContentItem>
                <ContentItem Href="https://cdn.example/large.jpg"><MediaType FormalName="Photo"/><Characteristics><Property FormalName="Width" Value="1200"/><Property FormalName="Height" Value="800"/></Characteristics></ContentItem></NewsComponent>
                <NewsComponent><Role FormalName="Caption"/><ContentItem><MediaType FormalName="Text"/><DataContent><nitf><body><body.content><p>El puente, ayer.</p></body.content></body></nitf></DataContent></ContentItem></NewsComponent></NewsComponent></NewsComponent>
            </NewsComponent></NewsItem></NewsML>
            """
        );
        Assert.Equal(("El puente abre", "Tras tres años de obras"), (draft.Headline, draft.Standfirst));
        Assert.Equal("puentes", Assert.Single(draft.Topics));
        var picture = Assert.Single(draft.Pictures);
        Assert.Equal(
            ("https://cdn.example/large.jpg", "El puente, ayer.", 1200),
            (picture.Address, picture.Caption, picture.Width)
        );
    }

    [Fact]
    public void Text_in_character_data_keeps_its_markup_or_its_lines()
    {
        const string Item =
            """<NewsML><NewsItem><Identification><NewsIdentifier><NewsItemId>1</NewsItemId></NewsIdentifier></Identification><NewsComponent><NewsLines><HeadLine>Brug open</HeadLine></NewsLines><ContentItem><DataContent>TEXT</DataContent></ContentItem></NewsComponent></NewsItem></NewsML>""";
        Assert.Equal(
            "<p>De brug is open.</p>\n<p>Auto's rijden.</p>",
            HtmlCleaner
                .Clean(
                    WireSample
                        .ReadSingle(Item.Replace("TEXT", "<![CDATA[<p>De brug is open.</p><p>Auto's rijden.</p>]]>"))
                        .Body,
                    null
                )
                .Value?.Html
        );
        Assert.Contains(
            "<p>Auto",
            WireSample.ReadSingle(Item.Replace("TEXT", "De brug is open.\n\nAuto's rijden.")).Body
        );
    }

    [Fact]
    public void The_style_sheet_beside_a_text_is_no_text()
    {
        var draft = WireSample.ReadSingle(
            """<NewsML><NewsItem><Identification><NewsIdentifier><NewsItemId>1</NewsItemId></NewsIdentifier></Identification><NewsComponent><NewsLines><HeadLine>Bridge opens</HeadLine></NewsLines><NewsComponent><ContentItem><MimeType FormalName="text/css"/><DataContent>.a {margin: 0}</DataContent></ContentItem></NewsComponent><NewsComponent><ContentItem><MimeType FormalName="text/plain"/><DataContent>It is open.</DataContent></ContentItem></NewsComponent></NewsComponent></NewsItem></NewsML>"""
        );
        Assert.Equal("It is open.", HtmlCleaner.ExtractText(draft.Body));
    }

    [Theory]
    [InlineData("Usable", "Embargoed to 0001 BST Thursday June 4", "2026-06-03T23:01:00Z")]
    [InlineData("Embargoed", "Embargoed to 0001 BST Thursday June 4", "2026-06-03T23:01:00Z")]
    [InlineData("Embargoed", "Embargoed until 0001 GMT, 4 January", "2027-01-04T00:01:00Z")]
    public void An_embargo_in_a_comment_holds_the_article_until_its_end(string status, string comment, string end)
    {
        var draft = WireSample.ReadSingle(
            Create(status)
                .Replace("<ProviderId>wire.example", "<ProviderId>PA")
                .Replace("<ContentItem>", $"<Comment> {comment} </Comment><ContentItem>")
        );
        // The agency's time is that of London, in summer one hour ahead.
        Assert.True(draft.Embargo >= DateTimeOffset.Parse(end, CultureInfo.InvariantCulture));
        Assert.True(draft.Embargo < DateTimeOffset.Parse(end, CultureInfo.InvariantCulture).AddDays(1));
    }

    [Fact]
    public void A_cancelled_item_withdraws_its_article()
    {
        var draft = WireSample.ReadSingle(Create("Canceled"));
        Assert.Equal((ArticleStatus.Withdrawn, "urn:newsml:wire.example:20260503:TX-1"), (draft.Status, draft.Guid));
    }

    [Fact]
    public void An_embargoed_item_waits_for_the_change_of_its_status()
    {
        var change =
            "<StatusWillChange><FutureStatus FormalName=\"Usable\"/><DateAndTime>WHEN</DateAndTime></StatusWillChange>";
        Assert.Equal(
            new DateTimeOffset(2026, 5, 4, 6, 0, 0, TimeSpan.Zero),
            WireSample.ReadSingle(Create("Embargoed", change.Replace("WHEN", "20260504T060000Z"))).Embargo
        );
        Assert.Contains("Status", WireSample.ReadDoubts(Create("Embargoed", change.Replace("WHEN", "HOLD"))));
        Assert.Contains("Status", WireSample.ReadDoubts(Create("Embargoed")));
        Assert.Contains("Status", WireSample.ReadDoubts(Create("Draft")));
    }

    [Theory]
    [InlineData("<NewsML><NewsEnvelope/></NewsML>", "NewsItem")]
    [InlineData(
        "<NewsML><NewsItem><NewsComponent><NewsItemRef NewsItem=\"a.xml\"/></NewsComponent></NewsItem></NewsML>",
        "no text"
    )]
    [InlineData("<NewsML><NewsItem><Update/></NewsItem></NewsML>", "whole item")]
    public void A_document_without_an_article_is_refused_with_a_reason(string text, string word) =>
        Assert.Contains(word, WireSample.ReadProblem(text));

    [Fact]
    public void The_parts_of_a_press_release_are_one_article()
    {
        static string Part(string role, string text) =>
            $"<NewsComponent><Role FormalName=\"{role}\"/><ContentItem><MimeType FormalName=\"text/xhtml\"/>"
            + $"<DataContent><html><body><p>{text}</p></body></html></DataContent></ContentItem></NewsComponent>";
        var draft = WireSample.ReadSingle(
            "<NewsML><NewsItem><NewsComponent><NewsComponent><NewsLines><HeadLine>Mill closes</HeadLine></NewsLines>"
                + Part("SubHeadLine", "A third of the staff stays.")
                + Part("HeadLine", "Mill closes")
                + "<NewsComponent><Role FormalName=\"Logo\"/><ContentItem Href=\"https://wire.example/logo.jpg\">"
                + "<MimeType FormalName=\"image/jpeg\"/></ContentItem></NewsComponent>"
                + Part("Contact", "Press office, press@mill.example")
                + Part("Body", "The mill in Oster closes in August.")
                + "</NewsComponent></NewsComponent></NewsItem></NewsML>"
        );
        Assert.Equal(("Mill closes", "A third of the staff stays."), (draft.Headline, draft.Standfirst));
        Assert.Equal("<p>The mill in Oster closes in August.</p>", draft.Body);
        Assert.Empty(draft.Pictures);
    }
}
