using Broadsheet.Ingestion.Exports;
using Broadsheet.Tests.Unit.Rendering;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion.Exports;

public sealed class ArticleExporterTests
{
    [Theory]
    [InlineData("de", "Schwüle Nächte", "schwule-nachte")]
    [InlineData("de", "Schwüle Nächte 2026", "schwuele-naechte-2026")]
    [InlineData("fa", "پل بسته", "پل-بسته")]
    public void A_post_has_the_slug_of_the_stored_URL(string language, string headline, string slug)
    {
        var article = ArticleSamples.Plain() with { Language = language, Headline = headline };
        var path = $"/wetter/2026/05/03/{Uri.EscapeDataString(slug)}-{article.Id}";

        Assert.Equal(slug, ArticleExporter.GetSlug(article with { Path = path }));
    }
}
