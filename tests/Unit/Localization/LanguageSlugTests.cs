using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class LanguageSlugTests
{
    [Theory]
    [InlineData("de", "Schwüle: Bäckerei ÖFFNET", "schwuele-baeckerei-oeffnet")]
    [InlineData("de-CH", "Mu\u0308ller im Citroën", "mueller-im-citroen")]
    [InlineData("tr", "Gül ördek", "gul-ordek")]
    public void Only_German_spells_out_its_umlauts(string language, string headline, string expected) =>
        Assert.Equal(expected, Slug.Create(headline, ArticleAddress.SlugLength, language));

    [Theory]
    [InlineData("fr", "L’hôpital d’Agde ouvre : qu'en pense l’ARS ?", "l-hopital-d-agde-ouvre-qu-en-pense-l-ars")]
    [InlineData("it-CH", "Dell'acqua un po' cara", "dell-acqua-un-po-cara")]
    [InlineData("fr", "Lʼeau", "l-eau")]
    [InlineData("uk", "Мʼяч", "мʼяч")]
    [InlineData("en", "O’Brien doesn't go", "obrien-doesnt-go")]
    [InlineData("tr", "Ankara'da kar", "ankarada-kar")]
    public void An_apostrophe_separates_words_where_it_marks_an_elision(
        string language,
        string headline,
        string expected
    ) => Assert.Equal(expected, Slug.Create(headline, ArticleAddress.SlugLength, language));

    [Theory]
    [InlineData("es", "El 1º de mayo: in\uFB02ación", "el-1o-de-mayo-inflacion")]
    [InlineData("th", "น้ำ", "น้ำ")]
    [InlineData("ja", "𠮷野", "𠮷野")]
    public void Only_Latin_ligatures_and_ordinals_become_plain_letters(
        string language,
        string headline,
        string expected
    ) => Assert.Equal(expected, Slug.Create(headline, ArticleAddress.SlugLength, language));
}
