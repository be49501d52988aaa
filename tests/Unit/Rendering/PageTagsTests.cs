using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The pages that change with an article.</summary>
public sealed class PageTagsTests
{
    [Fact]
    public void A_new_article_changes_home_the_feed_its_page_and_every_level_of_its_section() =>
        Assert.Equal(
            [
                "home",
                "feed",
                "article:0000000000000001",
                "headline:0000000000000001",
                "card:0000000000000001",
                "edition:first",
                "section:news",
                "section:news/politics",
                "author:mara-velde",
            ],
            PageTags.GetChanges(new StoredVersion(ArticleSamples.Plain(), []))
        );

    [Fact]
    public void A_moved_article_changes_the_section_it_left_as_well() =>
        Assert.Equal(
            [
                "home",
                "feed",
                "article:0000000000000001",
                "headline:0000000000000001",
                "card:0000000000000001",
                "edition:first",
                "section:news",
                "section:news/politics",
                "author:mara-velde",
                "section:sport",
                "section:sport/running",
            ],
            PageTags.GetChanges(
                new StoredVersion(ArticleSamples.Plain(), ["", "edition:first", "sport", "sport/running"])
            )
        );

    [Fact]
    public void Several_changes_are_merged_into_one_event()
    {
        var changed = PageTags.GetChanges(
            [
                new StoredVersion(ArticleSamples.Plain(1), []),
                new StoredVersion(
                    ArticleSamples.Plain(2) with
                    {
                        Status = ArticleStatus.Withdrawn,
                    },
                    ListNames.ForArticle(ArticleSamples.Plain(2))
                ),
            ],
            ArticleSamples.Noon
        );
        Assert.Equal(
            [
                "home",
                "feed",
                "article:0000000000000001",
                "headline:0000000000000001",
                "card:0000000000000001",
                "edition:first",
                "section:news",
                "section:news/politics",
                "author:mara-velde",
                "article:0000000000000002",
                "headline:0000000000000002",
                "card:0000000000000002",
            ],
            changed.Tags
        );
        Assert.Equal(["article:0000000000000002", "headline:0000000000000002", "card:0000000000000002"], changed.Gone);
        Assert.Equal(ArticleSamples.Noon, changed.ChangedAt);
    }

    [Fact]
    public void Pages_that_show_only_the_headline_stay_valid_when_the_text_changes()
    {
        var before = ArticleSamples.Plain();
        Assert.DoesNotContain(
            "headline:" + before.Id,
            GetChanges(before with { Version = 2, Standfirst = "New.", Body = "<p>New.</p>", Updated = before.Updated })
        );
        Assert.Contains("headline:" + before.Id, GetChanges(before with { Version = 2, Headline = "New" }));
        Assert.Contains("headline:" + before.Id, GetChanges(before with { Version = 2, Kind = ArticleKind.Opinion }));
        Assert.Contains(
            "headline:" + before.Id,
            GetChanges(before with { Version = 2, Status = ArticleStatus.Withdrawn })
        );

        IReadOnlyList<string> GetChanges(Article after) =>
            PageTags.GetChanges(StoredVersion.Replacing(before, [], after));
    }

    [Fact]
    public void Pages_with_a_card_of_the_article_change_with_its_standfirst_and_picture_but_not_with_its_text()
    {
        var before = ArticleSamples.Plain();
        var tag = "card:" + before.Id;
        Assert.DoesNotContain(tag, GetChanges(before with { Version = 2, Body = "<p>New.</p>" }));
        Assert.Contains(tag, GetChanges(before with { Version = 2, Standfirst = "New." }));
        Assert.Contains(tag, GetChanges(before with { Version = 2, Headline = "New" }));
        Assert.Contains(
            tag,
            GetChanges(
                before with
                {
                    Version = 2,
                    Pictures =
                    [
                        new Picture
                        {
                            MediaId = "new",
                            Width = 9,
                            Height = 9,
                        },
                    ],
                }
            )
        );

        IReadOnlyList<string> GetChanges(Article after) =>
            PageTags.GetChanges(StoredVersion.Replacing(before, [], after));
    }

    [Fact]
    public void Tags_are_ASCII()
    {
        var persian = ArticleSamples.Plain() with
        {
            Section = ["ایران"],
            Path = "/%D8%A7%DB%8C%D8%B1%D8%A7%D9%86/2026/05/03/x-0000000000000001",
        };
        Assert.Equal("ایران", SectionAddresses.ForArticle(persian));
        Assert.Contains("section:%D8%A7%DB%8C%D8%B1%D8%A7%D9%86", PageTags.GetChanges(new StoredVersion(persian, [])));
    }

    [Fact]
    public void Only_articles_of_the_last_two_hours_are_announced_as_new()
    {
        Assert.NotNull(Announce(ArticleSamples.Plain()));
        Assert.Null(Announce(ArticleSamples.Plain() with { FirstPublished = ArticleSamples.Noon.AddHours(-3) }));
        // The end of an embargo, and a correction, are news whatever the age of the article.
        Assert.NotNull(
            Announce(
                ArticleSamples.Plain() with
                {
                    FirstPublished = ArticleSamples.Noon.AddHours(-3),
                    Embargo = ArticleSamples.Noon.AddMinutes(-1),
                }
            )
        );
        Assert.NotNull(
            Announce(ArticleSamples.Plain() with { Version = 2, FirstPublished = ArticleSamples.Noon.AddYears(-1) })
        );

        static PageChange? Announce(Article article) =>
            PageTags.CreatePageChange(
                article,
                ArticleSamples.Noon,
                new StoredVersion(article, []),
                ArticleSamples.Noon
            );
    }

    [Fact]
    public void Sections_have_levels_and_names()
    {
        Assert.Equal(["", "a", "a/b", "a/b/c"], SectionAddresses.Levels("a/b/c"));
        Assert.Equal([""], SectionAddresses.Levels(""));
        Assert.Equal("a/b", SectionAddresses.ParentOf("a/b/c"));
        Assert.Equal("", SectionAddresses.ParentOf("a"));
        Assert.Equal(["News"], SectionAddresses.Describe("news", ArticleSamples.Plain()).Names);
        Assert.Equal("Politics", SectionAddresses.Describe("news/politics", ArticleSamples.Plain()).Name);
    }

    [Fact]
    public void A_configured_navigation_has_its_own_sections_and_any_other_has_all()
    {
        Section[] sections =
        [
            .. new[] { "zoo", "arts", "sport", "news", "many" }.Select(name => new Section(
                name,
                [name],
                "en",
                ArticleSamples.Noon
            )),
        ];
        var configured = PublicationProfile.For(
            new SiteOptions { Sections = [new() { Name = "Sport" }, new() { Name = "News" }] }
        );
        Assert.Equal(["sport", "news"], configured.OrderSections(sections, 9).Select(section => section.Address));
        var publication = PublicationProfile.For(new SiteOptions());
        Assert.Equal(
            ["news", "sport", "arts", "many", "zoo"],
            publication.OrderSections(sections, 9).Select(section => section.Address)
        );
        Assert.Equal(
            ["news", "sport", "zoo"],
            publication.OrderSections(sections, 3).Select(section => section.Address)
        );
    }
}
