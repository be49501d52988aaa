using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Agencies' bulletins, films and sounds: each is an article of its own or goes with a text.</summary>
public sealed class AgencyMediaTests
{
    private const string Sound = "https://cdn.wire.example/mayor.mp3";

    [Theory]
    [InlineData("""{"uri":"urn:x:1","type":"audio",MEMBERS,"description_text":"She speaks."}""")]
    [InlineData("""{"altids":{"itemid":"1"},"type":"audio",MEMBERS,"description_caption":"She speaks."}""")]
    [InlineData(
        "<newsItem guid='1'><itemMeta><itemClass qcode='ninat:audio'/></itemMeta><contentMeta>"
            + "<headline>Mayor</headline><description>She speaks.</description></contentMeta>"
            + "<contentSet><remoteContent href='URL'/></contentSet></newsItem>"
    )]
    public void A_sound_without_a_text_is_an_article(string document)
    {
        const string Members = """ "headline":"Mayor","renditions":{"a":{"href":"URL"}} """;
        var draft = ReadSingle(document.Replace("MEMBERS", Members).Replace("URL", Sound));
        Assert.Equal(("Mayor", "<p>She speaks.</p>"), (draft.Headline, draft.Body));
        Assert.Equal(Sound, Assert.Single(draft.Audio).Address);
    }

    [Fact]
    public void Captions_are_renditions_of_their_video()
    {
        var draft = ReadSingle(
            """
            {"uri":"v1","type":"video","headline":"Mayor","renditions":[
              {"name":"main","href":"https://a.example/v.mp4","contentType":"video/mp4","width":640},
              {"name":"captions","href":"https://a.example/v.vtt","contentType":"text/vtt","language":"en"}]}
            """
        );
        var video = Assert.Single(draft.Videos);
        Assert.Equal("https://a.example/v.mp4", video.Address);
        Assert.Equal(
            new CaptionTrack { Address = "https://a.example/v.vtt", Language = "en" },
            Assert.Single(video.Captions!)
        );
    }

    [Fact]
    public void A_bulletin_has_its_text_without_marks_and_its_sound()
    {
        var draft = ReadNewsMl(
            "<NewsLines><Headline>News at three</Headline></NewsLines>"
                + Component("Title", "<DataContent>News at three</DataContent>")
                + Component("Body", "<DataContent>\n ***\n\n NewsComponentRef\n\n It is open.\n ***\n</DataContent>")
                + $"<NewsComponent><ContentItem Href='{Sound}'><Format FormalName='mp3'/></ContentItem>"
                + "</NewsComponent>",
            "OPEN"
        );
        Assert.Equal(("News at three", "<p>It is open.</p>"), (draft.Headline, draft.Body));
        Assert.Equal(Sound, Assert.Single(draft.Audio).Address);
    }

    [Fact]
    public void A_film_has_one_picture_and_no_time_codes_in_its_text()
    {
        var draft = ReadNewsMl(
            "<NewsLines><HeadLine>Bridge opens</HeadLine></NewsLines>"
                + Component(
                    "Body",
                    "<DataContent>BRIDGE OSTER OPENING\n\n00:00:00:00 - 00:00:32:04 Cars.</DataContent>"
                )
                + Component("Tweettext", "<DataContent>Open!</DataContent>")
                + "<NewsComponent><ContentItem Href='https://a.example/1'><Format FormalName='Mpeg4'/></ContentItem>"
                + "</NewsComponent><NewsComponent><ContentItem Href='https://a.example/2'><Format FormalName='Jpeg'/>"
                + "</ContentItem></NewsComponent><NewsComponent><Role FormalName='Thumbnail'/>"
                + "<ContentItem Href='https://a.example/3'><Format FormalName='Jpeg'/></ContentItem></NewsComponent>"
        );
        Assert.EndsWith("<p>Cars.</p>", draft.Decide("wire").Body);
        Assert.Equal("https://a.example/1", Assert.Single(draft.Videos).Address);
        Assert.Equal("https://a.example/2", Assert.Single(draft.Pictures).Address);
    }

    private static string Component(string role, string content) =>
        $"<NewsComponent><Role FormalName='{role}'/><ContentItem><MediaType FormalName='text'/>{content}</ContentItem>"
        + "</NewsComponent>";

    private static ArticleDraft ReadNewsMl(string components, string status = "Usable") =>
        ReadSingle(
            "<NewsML><NewsItem><Identification><NewsIdentifier><NewsItemId>1</NewsItemId></NewsIdentifier>"
                + $"</Identification><NewsManagement><Status FormalName='{status}'/></NewsManagement><NewsComponent>"
                + $"{components}</NewsComponent></NewsItem></NewsML>"
        );
}
