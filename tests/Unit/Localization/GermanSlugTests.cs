using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class GermanSlugTests
{
    [Theory]
    [InlineData("de", "Schwüle: Bäckerei ÖFFNET", "schwuele-baeckerei-oeffnet")]
    [InlineData("de-CH", "Mu\u0308ller im Citroën", "mueller-im-citroen")]
    [InlineData("tr", "Gül ördek", "gul-ordek")]
    public void Only_German_spells_out_its_umlauts(string language, string headline, string expected) =>
        Assert.Equal(expected, Slug.Create(headline, ArticleAddress.SlugLength, language));
}
