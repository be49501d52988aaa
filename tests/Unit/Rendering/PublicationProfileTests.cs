using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Effects of the publication's file on the site.</summary>
public sealed class PublicationProfileTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("broadsheet-publication-");

    private static readonly SiteOptions Site = new()
    {
        Name = "The Bell",
        Address = "https://bell.example",
        TimeZone = "Europe/Paris",
        Sections =
        [
            new()
            {
                Name = "News",
                Colour = new() { Light = "#ffee00" },
                Names = new(StringComparer.OrdinalIgnoreCase) { ["fa"] = "خبر" },
            },
            new() { Name = "Sport" },
        ],
        Editions = [new() { Language = "fa", Name = "زنگ" }],
    };

    private static readonly Section Khabar = new("fa/خبر", ["خبر"], "fa", ArticleSamples.Noon) { Edition = "fa" };

    public void Dispose() => folder.Delete(recursive: true);

    private SiteOptions Read(string json, params (string Name, string Value)[] environment)
    {
        File.WriteAllText(Path.Combine(folder.FullName, "publication.json"), json);
        var configuration = new ConfigurationManager();
        configuration.AddInMemoryCollection(
            environment
                .ToDictionary(setting => setting.Name, setting => (string?)setting.Value)
                .Append(new("Data", folder.FullName))
        );
        configuration.AddPublication();
        return configuration.GetSection("Site").Get<SiteOptions>()!;
    }

    [Fact]
    public void Environment_variables_override_the_publication_file()
    {
        var site = Read(
            """{ "name": "The Bell", "logo": "logo.svg", "sections": [{ "name": "News", "names": { "fa": "خبر" } }], "editions": [{ "language": "fa" }] }""",
            ("Site:Language", "fr"),
            ("Site:Name", "La Cloche")
        );
        Assert.Equal(
            ("La Cloche", "fr", Path.Combine(folder.FullName, "logo.svg")),
            (site.Name, site.Language, site.Logo)
        );
        Assert.Equal(
            ("News", "خبر", "fa"),
            (site.Sections[0].Name, site.Sections[0].Names["fa"], site.Editions[0].Language)
        );
    }

    [Theory]
    [InlineData("""{ "nmae": "x" }""", "nmae")]
    [InlineData("""{ "name": "x", }} """, "publication.json")]
    [InlineData("""{ "sources": { "x": "heavy" } }""", "heavy")]
    public void A_mistake_in_the_publication_file_is_named(string json, string named) =>
        Assert.Contains(named, Assert.Throws<InvalidDataException>(() => Read(json)).Message);

    [Fact]
    public void Invalid_site_settings_are_all_reported()
    {
        var site = new SiteOptions
        {
            TimeZone = "Mars/Olympus",
            Sections =
            [
                new() { Name = "!" },
                new()
                {
                    Name = "News",
                    Colour = new() { Light = "red" },
                },
            ],
            Editions = [new() { Language = "f" }, new() { Language = "EN" }],
            Sources = new() { ["x"] = 9 },
        };
        var said = string.Join('\n', site.Validate(new(site)).Select(problem => problem.ErrorMessage));
        foreach (
            var expected in new[]
            {
                "Mars/Olympus",
                "Sections, number 1",
                "red is not a colour",
                "Editions, number 1",
                "EN is there twice",
                "Sources, x",
            }
        )
            Assert.Contains(expected, said, StringComparison.OrdinalIgnoreCase);
        Assert.Empty(Site.Validate(new(Site)));
    }

    [Theory]
    [InlineData("#ffee00")]
    [InlineData("#000000")]
    [InlineData("#ffffff")]
    [InlineData("#808080")]
    public void Colours_are_adjusted_to_a_readable_contrast(string colour)
    {
        foreach (var paper in new[] { "#fdfcf9", "#131518" })
            Assert.True(AccentColours.Contrast(paper, AccentColours.MakeReadable(paper, colour)) >= 4.5, paper);
        Assert.Equal("#8c1d2c", AccentColours.MakeReadable("#fdfcf9", "#8c1d2c"));
    }

    [Fact]
    public void A_section_has_its_name_and_colour_in_each_edition()
    {
        var publication = PublicationProfile.For(Site);
        Assert.Equal("خبر", publication.NameOf(Khabar));
        Assert.Equal("own-0", publication.ColourClassOf("fa/خبر/جهان"));
        Assert.Equal("own-0", publication.ColourClassOf("news/politics"));
        Assert.Equal(publication.ColourClassOf("zoo"), publication.ColourClassOf("zoo/owls"));
        Assert.Contains(".own-0{--hue:", publication.Style?.Text);
    }

    [Fact]
    public void An_edition_has_its_own_addresses_and_language_and_links_to_the_others()
    {
        var english = ArticleSamples.Plain(1) with { Story = "bridge" };
        var persian = ArticleSamples.Plain(2) with
        {
            Language = "fa",
            Section = ["خبر"],
            Story = "bridge",
            Topics = ["پل"],
            Path = "/fa/%D8%AE%D8%A8%D8%B1/2026/05/03/x-0000000000000002",
        };
        var publication = PublicationProfile.For(Site);
        var frame = new PageContext(Site, [Khabar]) { Edition = publication.EditionOf(persian) };
        var html = PageLayout
            .Render(frame, ArticleView.Render(frame, persian, new RelatedContent { SameStory = [english] }))
            .AsText();
        Assert.Contains("<html lang=\"fa\" dir=\"rtl\">", html);
        Assert.Contains("action=\"/fa/search\"", html);
        Assert.Contains("href=\"/fa/topics/%D9%BE%D9%84\"", html);
        Assert.Contains("href=\"/fa/authors/mara-velde\"", html);
        Assert.Contains(
            "hreflang=\"en\" href=\"https://bell.example/news/politics/2026/05/03/headline-0000000000000001\"",
            html
        );
        Assert.Contains("hreflang=\"fa\" href=\"https://bell.example/fa/", html);
        // The link to the other edition leads to the translation of the article, if there is one.
        Assert.Contains("<a class=\"tool\" href=\"/news/politics/2026/05/03/headline-0000000000000001\"", html);
        Assert.Contains("زنگ", html);
        Assert.Contains("UTC&#x2B;2", html);
        Assert.Equal("", publication.EditionOf(english).Segment);
    }

    [Theory]
    [InlineData("icon.svg", true)]
    [InlineData("icon.png", true)]
    [InlineData("logo.svg", false)]
    public void A_custom_icon_or_logo_replaces_all_default_icons(string file, bool isIcon)
    {
        var path = Path.Combine(folder.FullName, file);
        const string Square =
            """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 30 10"><rect width="30" height="10" fill="#0000ff"/></svg>""";
        File.WriteAllBytes(
            path,
            file.EndsWith("png", StringComparison.Ordinal)
                ? IconSet.Default.Large.Content
                : Encoding.UTF8.GetBytes(Square)
        );
        var site = new SiteOptions
        {
            Name = "The Bell",
            Address = "https://bell.example",
            Icon = isIcon ? path : null,
            Logo = isIcon ? null : path,
        };
        var icons = PublicationProfile.For(site).Icons;
        Assert.Equal(
            [(192, 192), (512, 512), (512, 512), (180, 180), (1280, 720)],
            icons.All.Select(icon => (Number(icon.Content, 16), Number(icon.Content, 20)))
        );
        Assert.Equal(
            ((byte)1, "PNG"),
            (icons.Favicon.Content[2], Encoding.ASCII.GetString(icons.Favicon.Content, 23, 3))
        );
        // Each picture differs from the product's own and is served.
        Assert.All(icons.All.Zip(IconSet.Default.All), pair => Assert.NotEqual(pair.Second.Path, pair.First.Path));
        Assert.All(icons.All, icon => Assert.Contains(icon, PublicationProfile.For(site).Files));
        var manifest = Encoding.UTF8.GetString(SiteFiles.Manifest(site));
        Assert.All([icons.Small, icons.Large, icons.Maskable], icon => Assert.Contains(icon.Path, manifest));
        Assert.Equal(file == "icon.png" ? 3 : 4, JsonNode.Parse(manifest)!["icons"]!.AsArray().Count);
        var frame = new PageContext(site, []);
        var html = PageLayout
            .Render(frame, ArticleView.Render(frame, ArticleSamples.Plain(), RelatedContent.None))
            .AsText();
        Assert.Contains($"<link rel=\"apple-touch-icon\" href=\"{icons.Touch.Path}\">", html);
        Assert.Contains(
            $"\"logo\":{{\"@type\":\"ImageObject\",\"url\":\"https://bell.example{icons.Large.Path}\",\"width\":512,\"height\":512}}",
            html
        );

        static int Number(byte[] png, int at) => BinaryPrimitives.ReadInt32BigEndian(png.AsSpan(at));
    }

    [Theory]
    [InlineData("harbour", "Harbour", "he", "en")]
    [InlineData("נמל", "נמל", "he", "he")]
    [InlineData("bbc-עברית", "BBC עברית", "he", "he")]
    [InlineData("hafen", "Hafen", "de", "de")]
    [InlineData("fa/بندر", "بندر", "de", "fa")]
    public void A_sections_name_has_the_language_of_its_newest_article_only_if_the_script_fits(
        string address,
        string name,
        string newest,
        string expected
    ) =>
        Assert.Equal(
            expected,
            PublicationProfile.For(Site).LanguageOf(new Section(address, [name], newest, ArticleSamples.Noon))
        );

    [Fact]
    public void An_unreadable_icon_is_reported()
    {
        var path = Path.Combine(folder.FullName, "icon.png");
        File.WriteAllText(path, "no picture, however long it is");
        Assert.Contains(
            "icon",
            Assert.Throws<InvalidDataException>(() => PublicationProfile.For(new SiteOptions { Icon = path })).Message
        );
    }

    [Fact]
    public void Missing_translations_fall_back_to_English() =>
        Assert.All(UiStrings.Languages, language =>
            Assert.False(string.IsNullOrEmpty(UiStrings.Find(language)!.Share))
        );

    [Fact]
    public void The_stylesheet_is_minified_and_cannot_end_its_element()
    {
        Assert.DoesNotContain('\n', Stylesheet.Plain.Inline.Text);
        Assert.Contains(".card :is(h2,h3)", Stylesheet.Plain.Inline.Text);
        Assert.Throws<ArgumentException>(() => InlineStyle.Create("</style>"));
    }
}
