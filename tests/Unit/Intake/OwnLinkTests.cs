using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

public sealed class OwnLinkTests
{
    [Theory]
    [InlineData(null, "<p>See <a href=\"https://site.example/news/bridge\">the bridge</a>.</p>")]
    [InlineData("Selm Agency", "<p>See the bridge.</p>")]
    public void Relative_links_lead_to_the_site_in_its_own_articles_only(string? source, string body)
    {
        var article = PendingArticleFactory.Create(
            new ArticleDraft
            {
                Headline = "Bridge open",
                Body = "<p>See <a href=\"/news/bridge\">the bridge</a>.</p>",
                SourceName = source,
            },
            new SiteOptions { Address = "https://site.example/", Name = "The Site" },
            new IngestionOptions(),
            new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero)
        );
        Assert.Equal(body, article.Value!.Article.Body);
    }
}
