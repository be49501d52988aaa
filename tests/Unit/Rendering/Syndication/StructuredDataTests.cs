using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Web;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering.Syndication;

/// <summary>Data in the head of a page for search engines and link previews.</summary>
public sealed partial class StructuredDataTests
{
    private static readonly PageContext Frame = new(SyndicationSamples.Site, []);

    private static WebPage CreatePage(PageSubject subject, string path) =>
        new()
        {
            Strings = UiStrings.FindOrEnglish("en"),
            Title = "Owls",
            Description = "They met.",
            Path = path,
            Main = SafeHtml.None,
            Subject = subject,
        };

    private static AngleSharp.Html.Dom.IHtmlDocument ParsePage(WebPage page) =>
        new HtmlParser().ParseDocument(PageLayout.Render(Frame, page).AsText());

    private static List<JsonNode> ReadStructuredData(WebPage page) =>
        [
            .. ParsePage(page)
                .Head!.QuerySelectorAll("script[type='application/ld+json']")
                .Select(script => JsonNode.Parse(script.TextContent)!),
        ];

    [Fact]
    public void Structured_data_contains_every_field_of_an_article()
    {
        var article = SyndicationSamples.Full();
        var data = ReadStructuredData(CreatePage(new PageSubject.ArticlePage(article), article.Path!));
        Assert.Equal(["NewsArticle", "BreadcrumbList"], data.Select(thing => (string?)thing["@type"]));
        var news = data[0];
        var address = "https://site.example" + article.Path;
        Assert.Equal("https://schema.org", (string?)news["@context"]);
        Assert.Equal("https://site.example/articles/0000000000000001", (string?)news["@id"]);
        Assert.Equal(address, (string?)news["mainEntityOfPage"]!["@id"]);
        Assert.Equal(article.Headline, (string?)news["headline"]);
        Assert.Equal(
            ("https://pictures.example/1.jpg", "Northlight"),
            ((string?)news["image"]![0]!["url"], (string?)news["image"]![0]!["creditText"])
        );
        Assert.Equal("2026-05-03T11:59:00+00:00", (string?)news["datePublished"]);
        Assert.Equal("2026-05-03T12:59:00+00:00", (string?)news["dateModified"]);
        Assert.Equal(
            ["Person Mara Velde", "Person Jun Sato"],
            news["author"]!.AsArray().Select(author => $"{author!["@type"]} {author["name"]}")
        );
        Assert.Equal("The Morning Sheet", (string?)news["publisher"]!["name"]);
        Assert.StartsWith("https://site.example/assets/icon-512.", (string?)news["publisher"]!["logo"]!["url"]);
        Assert.True((bool)news["isAccessibleForFree"]!);
        Assert.Equal("en-GB", (string?)news["inLanguage"]);
        Assert.Equal(["News", "Politics"], news["articleSection"]!.AsArray().Select(name => (string?)name));
        Assert.Equal("GENEVA, 3 May", (string?)news["dateline"]);
        var video = news["video"]![0]!;
        Assert.Equal(
            ("The truce", "PT93S", "https://video.example/owls.mp4", "2026-05-03T11:59:00+00:00"),
            (
                (string?)video["name"],
                (string?)video["duration"],
                (string?)video["contentUrl"],
                (string?)video["uploadDate"]
            )
        );
        Assert.Equal("https://pictures.example/3.png", (string?)video["thumbnailUrl"]![0]);
        Assert.Equal(
            [
                "1 https://site.example/",
                "2 https://site.example/news",
                "3 https://site.example/news/politics",
                "4 " + address,
            ],
            data[1]["itemListElement"]!.AsArray().Select(step => $"{step!["position"]} {step["item"]}")
        );
    }

    [Fact]
    public void A_stored_picture_is_offered_in_three_aspect_ratios()
    {
        var article = SyndicationSamples.Full() with { Pictures = [SyndicationSamples.StoredPicture] };
        var news = ReadStructuredData(CreatePage(new PageSubject.ArticlePage(article), article.Path!))[0];
        Assert.Equal(
            ["1280-16x9", "1280-4x3", "1280-1x1"],
            news["image"]!.AsArray().Select(image => Path.GetFileNameWithoutExtension((string)image!))
        );
        Assert.All(news["image"]!.AsArray(), image =>
            Assert.StartsWith($"https://site.example/media/{SyndicationSamples.StoredPicture.MediaId}/", (string?)image)
        );
        var head = ParsePage(CreatePage(new PageSubject.ArticlePage(article), article.Path!)).Head!;
        Assert.Equal("720", head.QuerySelector("meta[property='og:image:height']")!.GetAttribute("content"));
    }

    [Fact]
    public void A_video_without_a_still_has_the_icon_of_the_publication()
    {
        var video = new Video { Address = "https://video.example/a.mp4" };
        var article = SyndicationSamples.Bare() with { Videos = [video] };
        var news = ReadStructuredData(CreatePage(new PageSubject.ArticlePage(article), article.Path!))[0];
        Assert.StartsWith("https://site.example/assets/icon-512.", (string?)news["video"]![0]!["thumbnailUrl"]![0]);
    }

    [Fact]
    public void Structured_data_omits_empty_fields()
    {
        var news = ReadStructuredData(
            CreatePage(new PageSubject.ArticlePage(SyndicationSamples.Bare()), SyndicationSamples.Bare().Path!)
        )[0]
            .AsObject();
        Assert.Equal("Organization The Gazette", $"{news["author"]![0]!["@type"]} {news["author"]![0]!["name"]}");
        foreach (var absent in new[] { "image", "video", "keywords", "dateline", "description", "isBasedOn" })
            Assert.False(news.ContainsKey(absent), absent);
        Assert.DoesNotContain("null", news.ToJsonString());
    }

    [Fact]
    public void Hostile_text_cannot_break_out_of_structured_data()
    {
        var article = SyndicationSamples.Hostile() with
        {
            Headline = "</script><script>alert(1)</script><!-- \u2028 & ' \"",
        };
        var document = ParsePage(CreatePage(new PageSubject.ArticlePage(article), article.Path!));
        var data = document.Scripts.Where(script => script.Source is null).ToList();
        Assert.All(data, script => Assert.Equal("application/ld+json", script.Type));
        Assert.Equal(PageScript.Script.Path, Assert.Single(document.Scripts.Except(data)).Source);
        Assert.Equal(article.Headline, (string?)JsonNode.Parse(data[0].TextContent)!["headline"]);
        Assert.DoesNotContain("javascript:", document.Head!.InnerHtml);
    }

    [Fact]
    public void Non_Latin_letters_are_not_escaped()
    {
        var html = PageLayout
            .Render(
                Frame,
                CreatePage(
                    new PageSubject.ArticlePage(SyndicationSamples.Persian()),
                    SyndicationSamples.Persian().Path!
                )
            )
            .AsText();
        Assert.Contains("\"headline\":\"پل تازه", html);
    }

    [Fact]
    public void Structured_data_describes_the_site_search_and_the_items_of_lists()
    {
        var site = Assert.Single(ReadStructuredData(CreatePage(new PageSubject.HomePage(SyndicationSamples.All), "/")));
        Assert.Equal("WebSite", (string?)site["@type"]);
        Assert.Equal(
            "https://site.example/search?q={search_term_string}",
            (string?)site["potentialAction"]!["target"]!["urlTemplate"]
        );
        Assert.Equal("required name=search_term_string", (string?)site["potentialAction"]!["query-input"]);

        var list = ReadStructuredData(
            CreatePage(
                new PageSubject.CollectionPage(
                    "Politics",
                    "en",
                    [("News", "/news"), ("Politics", "/news/politics")],
                    SyndicationSamples.All
                ),
                "/news/politics?page=2"
            )
        );
        Assert.Equal(["CollectionPage", "BreadcrumbList"], list.Select(thing => (string?)thing["@type"]));
        Assert.Equal("https://site.example/news/politics?page=2", (string?)list[0]["url"]);
        Assert.Equal(
            SyndicationSamples.All.Select(article => "https://site.example" + article.Path),
            list[0]["mainEntity"]!["itemListElement"]!.AsArray().Select(item => (string?)item!["url"])
        );
        Assert.Equal(3, list[1]["itemListElement"]!.AsArray().Count);
    }

    [Fact]
    public void An_article_page_has_a_preview_card_for_shared_links()
    {
        var head = ParsePage(
            CreatePage(new PageSubject.ArticlePage(SyndicationSamples.Full()), SyndicationSamples.Full().Path!)
        ).Head!;
        string? Meta(string property) => head.QuerySelector($"meta[property='{property}']")?.GetAttribute("content");
        Assert.Equal("article", Meta("og:type"));
        Assert.Equal("Owls", Meta("og:title"));
        Assert.Equal("en_GB", Meta("og:locale"));
        Assert.Equal("https://site.example" + SyndicationSamples.Full().Path, Meta("og:url"));
        Assert.Equal(
            ("https://pictures.example/1.jpg", "1600", "900", "A barn at dusk"),
            (Meta("og:image"), Meta("og:image:width"), Meta("og:image:height"), Meta("og:image:alt"))
        );
        Assert.Equal("2026-05-03T11:59:00+00:00", Meta("article:published_time"));
        Assert.Equal("summary_large_image", head.QuerySelector("meta[name='twitter:card']")!.GetAttribute("content"));
        Assert.Equal("max-image-preview:large", head.QuerySelector("meta[name='robots']")!.GetAttribute("content"));
        Assert.Equal(
            "https://site.example" + SyndicationSamples.Full().Path,
            head.QuerySelector("link[rel='canonical']")!.GetAttribute("href")
        );
        Assert.Equal(
            "summary",
            ParsePage(CreatePage(new PageSubject.HomePage([]), "/"))
                .QuerySelector("meta[name='twitter:card']")!
                .GetAttribute("content")
        );
    }

    [Fact]
    public void Pages_link_to_their_feeds_and_error_pages_are_not_indexed()
    {
        var head = ParsePage(CreatePage(new PageSubject.HomePage([]), "/news") with { Feed = "/news/feed.xml" }).Head!;
        Assert.Equal(
            [
                "application/rss+xml /news/feed.xml",
                "application/atom+xml /news/feed.atom",
                "application/feed+json /news/feed.json",
                "application/rss+xml /feed.xml",
                "application/atom+xml /feed.atom",
                "application/feed+json /feed.json",
            ],
            head.QuerySelectorAll("link[rel='alternate'][type]")
                .Select(link => $"{link.GetAttribute("type")} {link.GetAttribute("href")}")
        );
        var lost = ParsePage(
            new WebPage
            {
                Strings = UiStrings.FindOrEnglish("en"),
                Title = "Lost",
                Main = SafeHtml.None,
            }
        ).Head!;
        Assert.Equal("noindex", lost.QuerySelector("meta[name='robots']")!.GetAttribute("content"));
        Assert.Null(lost.QuerySelector("link[rel='canonical']"));
        Assert.NotNull(lost.QuerySelector("link[rel='manifest']"));
    }

    [Fact]
    public void Search_engines_index_the_search_form_but_no_result_pages()
    {
        static string? Canonical(SearchPageQuery question, int? found) =>
            ParsePage(
                SearchView.Render(
                    Frame,
                    question,
                    found is { } total
                        ? new SearchPageResults(new("", total, Page: 1, Pages: 1, PageSize: 20, [], []))
                        : null
                )
            ).Head
                is var head
            && head!.QuerySelector("meta[name='robots']")!.GetAttribute("content") == "noindex"
                ? null
                : head!.QuerySelector("link[rel='canonical']")!.GetAttribute("href");

        Assert.Equal("https://site.example/search", Canonical(new(""), null));
        Assert.Equal("https://site.example/search", Canonical(new("owls"), 3));
        Assert.Null(Canonical(new("owls"), 0));
        Assert.Null(Canonical(new("owls", Page: 2), 3));
        Assert.Null(Canonical(new("owls", Section: "news"), 3));
        Assert.Null(Canonical(new("owls", Sort: "newest"), 3));
    }

    [Fact]
    public void Translations_link_to_each_other_and_name_a_default()
    {
        var html = HeadView.Translations(SyndicationSamples.Site, [("fa", "/fa/a"), ("en", "/b")]).ToString();
        Assert.Equal(
            ["fa https://site.example/fa/a", "en https://site.example/b", "x-default https://site.example/b"],
            Alternate().Matches(html).Select(match => $"{match.Groups[1]} {match.Groups[2]}")
        );
        Assert.Equal("", HeadView.Translations(SyndicationSamples.Site, [("en", "/b")]).ToString());
    }

    [GeneratedRegex("hreflang=\"([^\"]*)\" href=\"([^\"]*)\"")]
    private static partial Regex Alternate();
}
