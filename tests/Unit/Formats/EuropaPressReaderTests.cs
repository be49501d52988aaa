using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The XML of Europa Press, and what it has in its NewsML.</summary>
public sealed class EuropaPressReaderTests
{
    [Fact]
    public void An_item_is_an_article()
    {
        var draft = ReadSingle(
            "<NOTICIA><CODIGO>20260905181604</CODIGO><FECHA>05/04/2026</FECHA><HORA>18:16:04</HORA>"
                + "<TITULAR>El ferry zarpa</TITULAR><ENTRADILLA>Tras tres años</ENTRADILLA>"
                + "<CONTENIDO>Salió a las nueve."
                + "</CONTENIDO><FIRMA>Mara Velde</FIRMA></NOTICIA>"
        );
        Assert.Equal(
            ("20260905181604", "El ferry zarpa", "Tras tres años", "<p>Salió a las nueve.</p>"),
            (draft.Guid, draft.Headline, draft.Standfirst, draft.Body)
        );
        Assert.Equal(["Mara Velde"], draft.Bylines);
        // The day comes first, and the time is Spain's.
        Assert.Equal(new DateTimeOffset(2026, 4, 5, 16, 16, 4, TimeSpan.Zero), draft.FirstPublished);
    }

    [Theory]
    [InlineData("Cantabria.- El ferry zarpa", "Cantabria")]
    [InlineData("(AMP) Economía/Finanzas.- El ferry zarpa", "Economía", "Finanzas")]
    [InlineData("AMP.- El ferry zarpa")]
    [InlineData("El ferry zarpa")]
    public void Region_and_subject_before_a_headline_are_topics(string title, params string[] topics)
    {
        var draft = ReadSingle(
            $"<NOTICIA><CODIGO>1</CODIGO><TITULAR>{title}</TITULAR><CONTENIDO>Salió.</CONTENIDO></NOTICIA>"
        );
        Assert.Equal("El ferry zarpa", draft.Headline);
        Assert.Equal(topics, draft.Topics);
    }

    [Fact]
    public void A_text_below_an_empty_title_is_read()
    {
        var draft = ReadSingle(
            "<NewsML><NewsItem><Identification/><NewsComponent><NewsLines><HeadLine>El aceite gana</HeadLine>"
                + "</NewsLines><ContentItem><MediaType FormalName='Text'/>"
                + "<DataContent><![CDATA[<html><head><title /></head><body>"
                + "<p>PRIEGO DE CÓRDOBA, 2 (EUROPA PRESS)</p><p>Empieza el campeonato.EFE</p></body></html>]]>"
                + "</DataContent></ContentItem></NewsComponent></NewsItem></NewsML>"
        );
        Assert.Contains("<p>PRIEGO DE CÓRDOBA, 2 (EUROPA PRESS)</p><p>Empieza el campeonato.", draft.Body);
    }

    [Fact]
    public void A_text_may_stand_straight_in_its_component() =>
        Assert.Contains(
            "It left.",
            ReadSingle(
                "<NewsML><NewsItem><Identification/><NewsComponent><NewsLines><HeadLine>The ferry sails</HeadLine>"
                    + "</NewsLines><ContentItem><p>It left.</p></ContentItem></NewsComponent></NewsItem></NewsML>"
            ).Body
        );

    [Fact]
    public void A_number_is_no_headline_and_terms_of_use_are_no_caption()
    {
        var draft = ReadSingle(
            "<NewsML><NewsItem><Identification/><NewsComponent><NewsLines><HeadLine>569697231</HeadLine></NewsLines>"
                + "<NewsComponent><Role FormalName='Caption'/><ContentItem><DataContent><p>The ferry leaves Oster. "
                + "WIRE PHOTO / MARA VELDE</p><p>RESTRICTED TO EDITORIAL USE. No use in games.</p></DataContent>"
                + "</ContentItem></NewsComponent><NewsComponent><ContentItem Href='https://cdn.example/1.jpg'>"
                + "<MediaType FormalName='Photo'/></ContentItem></NewsComponent></NewsComponent></NewsItem></NewsML>"
        );
        Assert.Equal("The ferry leaves Oster", draft.Headline);
        Assert.DoesNotContain("RESTRICTED", draft.Body);
    }
}
