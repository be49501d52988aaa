using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Paths of article pages and their slugs.</summary>
public sealed class ArticleAddressTests
{
    [Theory]
    [InlineData("Mayor stays after all", "mayor-stays-after-all")]
    [InlineData("  “Quoted” — and: dashed!  ", "quoted-and-dashed")]
    [InlineData("The mayor’s o'clock", "the-mayors-oclock")]
    [InlineData("Crème brûlée für Łódź, Ærø & Straße", "creme-brulee-fur-lodz-aero-strasse")]
    [InlineData("İstanbul'da ışık", "istanbulda-isik")]
    [InlineData("پل تازه بر رود گشوده شد", "پل-تازه-بر-رود-گشوده-شد")]
    [InlineData("رودخانه\u200cای تازه", "رودخانه-ای-تازه")]
    [InlineData("Река вышла из берегов: й", "река-вышла-из-берегов-й")]
    [InlineData("गंगा का पानी", "गंगा-का-पानी")]
    [InlineData("大橋今日開通", "大橋今日開通")]
    [InlineData("3.5 % more", "3-5-more")]
    [InlineData("C#, C++ and C", "c-sharp-c-plus-plus-and-c")]
    [InlineData("#budget is #1 on Disney+", "budget-is-1-on-disney")]
    [InlineData("🎉🎉", "")]
    [InlineData("../../etc/passwd", "etc-passwd")]
    public void Slugs_work_in_any_script(string headline, string slug) => Assert.Equal(slug, Slug.Create(headline, 80));

    [Fact]
    public void Long_slugs_end_at_a_word_and_never_split_a_character()
    {
        Assert.Equal("one-two-three-four", Slug.Create("one two three four five", 20));
        Assert.Equal(new string('x', 20), Slug.Create(new string('x', 50), 20));
        var slug = Slug.Create(string.Concat(Enumerable.Repeat("𠀀", 30)), 21);
        Assert.Equal(20, slug.Length);
        Assert.DoesNotContain('\uFFFD', Uri.UnescapeDataString(Uri.EscapeDataString(slug)));
    }

    [Theory]
    [InlineData("UTC", "/news/2026/05/02/")]
    [InlineData("Asia/Tokyo", "/news/2026/05/03/")]
    public void The_day_in_a_path_is_that_of_the_publication(string zone, string start)
    {
        var article = new Article
        {
            Id = new string('a', 16),
            Language = "en",
            Section = ["News"],
            Headline = "Mayor stays",
            Body = "",
            FirstPublished = new DateTimeOffset(2026, 5, 2, 20, 0, 0, TimeSpan.Zero),
            Updated = default,
            Source = new Source { Name = "x" },
        };
        var site = new SiteOptions { Address = "https://site.example", TimeZone = zone };
        Assert.StartsWith(start, ArticleAddress.Assign(article, site).Path);
    }

    [Theory]
    [InlineData("News|Politics", "Mayor stays", "/news/politics/2026/05/03/mayor-stays-aaaaaaaaaaaaaaaa")]
    [InlineData("Search", "x", "/search-section/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    [InlineData("News|Search", "x", "/news/search/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    [InlineData("🎉", "🎉", "/section/2026/05/03/article-aaaaaaaaaaaaaaaa")]
    [InlineData("ایران", "پل", "/%D8%A7%DB%8C%D8%B1%D8%A7%D9%86/2026/05/03/%D9%BE%D9%84-aaaaaaaaaaaaaaaa")]
    public void A_path_consists_of_section_day_slug_and_id(string section, string headline, string path) =>
        Assert.Equal(
            path,
            ArticleAddress
                .Assign(
                    new Article
                    {
                        Id = "aaaaaaaaaaaaaaaa",
                        Language = "en",
                        Section = section.Split('|'),
                        Headline = headline,
                        Body = "",
                        FirstPublished = new DateTimeOffset(2026, 5, 4, 1, 0, 0, TimeSpan.FromHours(3.5)),
                        Updated = default,
                        Source = new Source { Name = "x" },
                    },
                    new SiteOptions()
                )
                .Path
        );

    [Theory]
    [InlineData("en", "News", "/news/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    [InlineData("fa-IR", "News", "/fa/news/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    [InlineData("zh-Hant-TW", "News", "/zh-hant/news/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    [InlineData("zh-Hans", "News", "/news/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    [InlineData("en", "Fa", "/fa-section/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    [InlineData("fa", "Fa", "/fa/fa-section/2026/05/03/x-aaaaaaaaaaaaaaaa")]
    public void Article_paths_start_with_the_prefix_of_their_edition(string language, string section, string path) =>
        Assert.Equal(
            path,
            ArticleAddress
                .Assign(
                    new Article
                    {
                        Id = "aaaaaaaaaaaaaaaa",
                        Language = language,
                        Section = [section],
                        Headline = "x",
                        Body = "",
                        FirstPublished = new DateTimeOffset(2026, 5, 3, 1, 0, 0, TimeSpan.Zero),
                        Updated = default,
                        Source = new Source { Name = "x" },
                    },
                    new SiteOptions
                    {
                        Editions =
                        [
                            new EditionOptions { Language = "fa" },
                            new EditionOptions { Language = "zh-Hant" },
                        ],
                    }
                )
                .Path
        );

    [Theory]
    [InlineData("en", "", "news/politics")]
    [InlineData("fa", "fa", "fa/news/politics")]
    public void Edition_and_section_are_assigned_and_can_be_read_from_an_older_path(
        string language,
        string edition,
        string section
    )
    {
        var assigned = ArticleAddress.Assign(
            new Article
            {
                Id = "aaaaaaaaaaaaaaaa",
                Language = language,
                Section = ["News", "Politics"],
                Headline = "x",
                Body = "",
                FirstPublished = default,
                Updated = default,
                Source = new Source { Name = "x" },
            },
            new SiteOptions { Editions = [new EditionOptions { Language = "fa" }] }
        );
        foreach (var article in new[] { assigned, assigned with { Edition = null, SectionPath = null } })
            Assert.Equal(
                (edition, section),
                (ArticleAddress.GetEdition(article), ArticleAddress.GetSectionPath(article))
            );
    }
}
