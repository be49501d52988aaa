using System.Globalization;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Newsroom.Drafts;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>A draft becomes an article, or a problem that says what to do.</summary>
public sealed class ArticleNormalizerTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 12, 0, 0, 123, TimeSpan.Zero);

    private static readonly SourceDefaults Api = new()
    {
        Key = "api",
        Name = "The Gazette",
        Language = "en",
    };

    private static readonly SourceDefaults Polled = Api with { Key = "feed1", Forgiving = true };

    private static readonly ArticleDraft Draft = new() { Headline = "A headline", Body = "<p>Words.</p>" };

    private static Article ToArticle(ArticleDraft draft, SourceDefaults? defaults = null, DateTimeOffset? now = null)
    {
        var result = ArticleNormalizer.ToArticle(draft, defaults ?? Api, now ?? Now);
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }

    private static string ToProblem(ArticleDraft draft, SourceDefaults? defaults = null)
    {
        var result = ArticleNormalizer.ToArticle(draft, defaults ?? Api, Now);
        Assert.False(result.Ok);
        return result.Problem.Detail;
    }

    [Fact]
    public void Media_beyond_the_limits_are_named()
    {
        var pictures = Enumerable.Range(1, 130).Select(n => new Picture { Address = $"https://cdn.example/{n}.jpg" });
        var draft = Draft with { Pictures = [.. pictures, .. pictures] };
        Assert.Equal(100, ToArticle(draft).Pictures.Count);
        Assert.Contains("130 pictures, of which the first 100", ArticleNormalizer.DescribeExcessMedia(draft));
        Assert.Null(ArticleNormalizer.DescribeExcessMedia(Draft with { Pictures = [.. pictures.Take(100)] }));
    }

    [Fact]
    public void Missing_fields_are_filled_from_the_source_defaults()
    {
        var article = ToArticle(Draft, Api with { Rights = "© The Gazette" });
        Assert.Equal("en", article.Language);
        Assert.Equal(["News"], article.Section);
        Assert.Equal((Now, Now), (article.FirstPublished, article.Updated));
        Assert.Equal(("The Gazette", "© The Gazette"), (article.Source.Name, article.Source.Rights));
        Assert.Equal(["Sport"], ToArticle(Draft, Api with { Section = ["Sport"] }).Section);
        Assert.Equal(
            "fa",
            ToArticle(Draft with { Headline = "پل تازه بر رود گشوده شد" }, Api with { Language = null }).Language
        );
        Assert.Equal(
            "und",
            ToArticle(Draft with { Headline = "12:0", Body = "<p>7</p>" }, Api with { Language = null }).Language
        );
    }

    [Fact]
    public void Pages_do_not_say_by_twice() =>
        Assert.Equal(
            ["Jane Doe", "ANNA ROTH", "Byron Hale"],
            ToArticle(Draft with { Bylines = ["By Jane Doe", "BY ANNA ROTH", "Byron Hale"] })
                .Bylines.Select(byline => byline.Name)
        );

    [Fact]
    public void An_article_id_comes_from_the_guid_then_the_address_then_the_text()
    {
        var id = ToArticle(Draft with { Guid = "g1" }).Id;
        Assert.Matches("^[a-z0-9]{16}$", id);
        Assert.Equal(
            id,
            ToArticle(
                Draft with
                {
                    Guid = " g1 ",
                    Headline = "Another",
                    Address = "https://a.example/2",
                },
                now: Now.AddDays(1)
            ).Id
        );
        Assert.NotEqual(id, ToArticle(Draft with { Guid = "g2" }).Id);
        Assert.NotEqual(id, ToArticle(Draft with { Guid = "g1" }, Polled).Id);

        var byAddress = ToArticle(Draft with { Address = "https://Example.org/a?id=1&utm_source=x&fbclid=y#top" }).Id;
        Assert.Equal(
            byAddress,
            ToArticle(Draft with { Address = "http://www.example.org/a?id=1", Headline = "Moved" }).Id
        );
        Assert.NotEqual(byAddress, ToArticle(Draft with { Address = "https://example.org/a?id=2" }).Id);

        Assert.Equal(ToArticle(Draft).Id, ToArticle(Draft).Id);
        Assert.NotEqual(ToArticle(Draft).Id, ToArticle(Draft with { Headline = "Another" }).Id);
    }

    [Theory]
    [InlineData(null, "headline")]
    [InlineData("  \t ", "headline")]
    [InlineData("\u202E\u0000", "headline")]
    public void An_article_without_a_headline_is_refused(string? headline, string word) =>
        Assert.Contains(word, ToProblem(Draft with { Headline = headline }));

    [Fact]
    public void An_article_without_a_body_needs_a_standfirst_picture_or_video()
    {
        Assert.Contains("body", ToProblem(Draft with { Body = "<p> </p><script>alert(1)</script>" }));
        Assert.Equal("", ToArticle(Draft with { Body = null, Standfirst = "A word." }).Body);
        Assert.Equal(
            "",
            ToArticle(Draft with { Body = null, Pictures = [new Picture { Address = "https://a.example/1.jpg" }] }).Body
        );
        Assert.Equal(
            "",
            ToArticle(Draft with { Body = null, Videos = [new Video { Address = "https://a.example/1.mp4" }] }).Body
        );
    }

    [Fact]
    public void A_withdrawal_needs_no_text()
    {
        var article = ToArticle(new ArticleDraft { Guid = "g1", Status = ArticleStatus.Withdrawn });
        Assert.Equal((ArticleStatus.Withdrawn, ToArticle(Draft with { Guid = "g1" }).Id), (article.Status, article.Id));
    }

    [Theory]
    [InlineData("en", "en")]
    [InlineData("EN_gb", "en-GB")]
    [InlineData("fa", "fa")]
    [InlineData("zh-hant", "zh-Hant")]
    [InlineData("zh-Hant-TW", "zh-Hant-TW")]
    [InlineData("ckb", "ckb")]
    [InlineData("ps", "ps")]
    [InlineData("und", "und")]
    [InlineData("sr-latn-rs", "sr-Latn-RS")]
    [InlineData("es-419", "es-419")]
    [InlineData("de-1996", "de-1996")]
    [InlineData("iw", "he")]
    [InlineData("en-x-private", "en-x-private")]
    public void Known_language_tags_are_normalized(string given, string language) =>
        Assert.Equal(language, ToArticle(Draft with { Language = given }).Language);

    [Theory]
    [InlineData("klingon-of-old")]
    [InlineData("xx")]
    [InlineData("english")]
    [InlineData("e")]
    [InlineData("en-")]
    [InlineData("<b>")]
    [InlineData("en-thisistoolong")]
    public void Unknown_language_tags_are_refused_in_requests_and_ignored_in_feeds(string language)
    {
        Assert.Contains("language", ToProblem(Draft with { Language = language }));
        Assert.Equal("en", ToArticle(Draft with { Language = language }, Polled).Language);
    }

    [Fact]
    public void Times_are_UTC_milliseconds_and_an_update_never_precedes_publication()
    {
        var first = new DateTimeOffset(2026, 5, 3, 8, 0, 0, TimeSpan.FromHours(2)).AddTicks(12_345);
        var article = ToArticle(Draft with { FirstPublished = first, Updated = first.AddHours(-1) });
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 6, 0, 0, 1, TimeSpan.Zero), article.FirstPublished);
        Assert.Equal(TimeSpan.Zero, article.FirstPublished.Offset);
        Assert.Equal(article.FirstPublished, article.Updated);
        Assert.Equal(
            first.AddHours(1).ToUnixTimeMilliseconds(),
            ToArticle(Draft with { Updated = first.AddHours(1) }).FirstPublished.ToUnixTimeMilliseconds()
        );
    }

    [Theory]
    [InlineData("2026-05-05T12:00:01Z")]
    [InlineData("2996-02-01T05:00:00Z")]
    [InlineData("1599-12-31T00:00:00Z")]
    [InlineData("0001-01-01T00:00:00Z")]
    public void Impossible_times_are_refused_in_requests_and_replaced_in_feeds(string text)
    {
        var time = DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);
        Assert.StartsWith("firstPublished: ", ToProblem(Draft with { FirstPublished = time }));
        Assert.StartsWith("updated: ", ToProblem(Draft with { Updated = time }));
        var draft = Draft with { FirstPublished = time };
        Assert.Equal(Now, ToArticle(draft, Polled).FirstPublished);
        Assert.True(ArticleNormalizer.HasAssumedTimes(draft, Now));
        Assert.False(ArticleNormalizer.HasAssumedTimes(Draft with { Updated = Now }, Now));
    }

    [Theory]
    [InlineData("News / Politics", "News|Politics")]
    [InlineData("News/Politics", "News|Politics")]
    [InlineData("News › World > Europe", "News|World|Europe")]
    [InlineData("ایران / جامعه", "ایران|جامعه")]
    [InlineData("Science", "Science")]
    [InlineData("R&D", "R&D")]
    [InlineData(" / ", "News")]
    [InlineData("!!!", "News")]
    [InlineData("<b>Traps</b> / Inner", "<b>Traps</b>|Inner")]
    public void A_section_path_may_be_a_single_string(string given, string section) =>
        Assert.Equal(section.Split('|'), ToArticle(Draft with { Section = [given] }).Section);

    [Fact]
    public void A_section_path_may_be_a_list_of_at_most_five_names()
    {
        Assert.Equal(["TV / Radio", "Reviews"], ToArticle(Draft with { Section = ["TV / Radio", "Reviews"] }).Section);
        Assert.Contains("section", ToProblem(Draft with { Section = ["1", "2", "3", "4", "5", "6"] }));
        Assert.Equal(5, ToArticle(Draft with { Section = ["1", "2", "3", "4", "5", "6"] }, Polled).Section.Count);
    }

    [Theory]
    [InlineData("A  b\r\n\tc", "A b c")]
    [InlineData("a\u0000b\u0007c\u009Fd", "abcd")]
    [InlineData("abc \u202Edef\u202C", "abc def")]
    [InlineData("a\u2067b", "ab")]
    [InlineData("a\u2067b\u2069c", "a\u2067b\u2069c")]
    [InlineData("می\u200Cشود", "می\u200Cشود")]
    [InlineData("👩\u200D🚒", "👩\u200D🚒")]
    [InlineData("e\u0301", "é")]
    [InlineData("C’est fini\u00A0!", "C’est fini\u00A0!")]
    [InlineData("\uFEFFa\u200B b\uFFFE", "a b")]
    [InlineData("<b>5 < 6</b> &amp;", "<b>5 < 6</b> &amp;")]
    public void Control_characters_and_extra_white_space_are_removed_from_text(string given, string headline) =>
        Assert.Equal(headline, ToArticle(Draft with { Headline = given }).Headline);

    [Fact]
    public void A_lone_surrogate_is_removed_from_text() =>
        Assert.Equal("xy", ToArticle(Draft with { Headline = "x\uD800y" }).Headline);

    [Fact]
    public void Overlong_fields_and_lists_are_refused_or_cut()
    {
        Assert.Contains("headline", ToProblem(Draft with { Headline = new string('x', 501) }));
        var standfirst = ToArticle(
            Draft with
            {
                Standfirst = string.Concat(Enumerable.Repeat("word ", 1_000)),
            }
        ).Standfirst!;
        Assert.InRange(standfirst.Length, 1_900, 2_001);
        Assert.EndsWith("word…", standfirst);
        Assert.Contains("body", ToProblem(Draft with { Body = $"<p>{new string('x', 1_000_001)}</p>" }));
        var many = Enumerable.Range(0, 300).Select(number => $"n{number}").ToList();
        var article = ToArticle(
            Draft with
            {
                Bylines = many,
                Topics = many,
                Pictures = [.. many.Select(name => new Picture { Address = "https://a.example/" + name })],
                Videos = [.. many.Select(name => new Video { Address = "https://a.example/" + name })],
            }
        );
        Assert.Equal(
            (20, 50, 100, 20),
            (article.Bylines.Count, article.Topics.Count, article.Pictures.Count, article.Videos.Count)
        );
    }

    [Fact]
    public void Only_http_addresses_are_kept()
    {
        var article = ToArticle(
            Draft with
            {
                Address = "javascript:alert(1)",
                Pictures =
                [
                    new Picture { Address = "javascript:alert(1)", Caption = "c" },
                    new Picture { Address = "data:image/png;base64,AA" },
                    new Picture { Address = "https://a.example/1.jpg" },
                    new Picture { Caption = "Only words." },
                ],
                Videos =
                [
                    new Video { Address = "file:///etc/passwd" },
                    new Video { Address = "https://a.example/1.mp4", Poster = "javascript:1" },
                ],
                AlternateAddresses = ["ftp://a.example", "https://b.example", "http://user:password@b.example/"],
            }
        );
        Assert.Null(article.Source.Address);
        Assert.Equal(["https://a.example/1.jpg", null], article.Pictures.Select(picture => picture.Address));
        Assert.Equal("Only words.", article.Pictures[1].Caption);
        Assert.Equal(
            ("https://a.example/1.mp4", null),
            (Assert.Single(article.Videos).Address, article.Videos[0].Poster)
        );
        Assert.Equal(["https://b.example"], article.Source.AlternateAddresses);
    }

    [Fact]
    public void Relative_addresses_are_resolved_against_the_article()
    {
        var article = ToArticle(
            Draft with
            {
                Address = "/2026/a.html",
                Body = "<p><a href=\"b.html\">b</a> <img src=\"/i.png\" alt=\"i\"></p>",
                Pictures = [new Picture { Address = "../p.jpg" }],
            },
            Polled with
            {
                Address = new Uri("https://feed.example/feed.xml"),
            }
        );
        Assert.Equal("https://feed.example/2026/a.html", article.Source.Address);
        Assert.Equal("https://feed.example/p.jpg", article.Pictures[0].Address);
        Assert.Equal(
            "<p><a href=\"https://feed.example/2026/b.html\">b</a> <img src=\"https://feed.example/i.png\" alt=\"i\"></p>",
            article.Body
        );
    }

    [Fact]
    public void A_fingerprint_changes_only_with_the_content()
    {
        var article = ToArticle(Draft);
        var later = ToArticle(Draft, now: Now.AddDays(1));
        Assert.Matches("^[0-9a-f]{64}$", Fingerprint.Compute(article, assumedTimes: true));
        Assert.Equal(
            Fingerprint.Compute(article, assumedTimes: true),
            Fingerprint.Compute(later with { Version = 3, Path = "/x" }, assumedTimes: true)
        );
        Assert.NotEqual(
            Fingerprint.Compute(article, assumedTimes: false),
            Fingerprint.Compute(later, assumedTimes: false)
        );
        Assert.NotEqual(
            Fingerprint.Compute(article, assumedTimes: true),
            Fingerprint.Compute(article with { Topics = ["x"] }, assumedTimes: true)
        );
    }
}
