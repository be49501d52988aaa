using System.Globalization;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Broadsheet.Rendering.Syndication;
using NJsonSchema;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering.Syndication;

/// <summary>The site's feeds are valid and have everything that feed readers use.</summary>
public sealed class FeedWriterTests
{
    private static readonly XNamespace Atom = FeedValidator.Atom;
    private static readonly XNamespace Media = FeedValidator.Media;

    public static TheoryData<string> Xml => ["feed.xml", "feed.atom"];

    private static FeedFormat Format(string file) => FeedFormat.All.Single(format => format.File == file);

    private static XElement Parsed(FeedFormat format, FeedContent feed) =>
        XDocument.Parse(SyndicationSamples.DecodeUtf8(format.Write(feed))).Root!;

    [Theory, MemberData(nameof(Xml))]
    public void RSS_and_Atom_feeds_are_valid(string file)
    {
        var format = Format(file);
        var feed = SyndicationSamples.CreateFeed([
            SyndicationSamples.Full(),
            SyndicationSamples.Bare(),
            SyndicationSamples.Persian(),
        ]);
        foreach (
            var page in new[]
            {
                feed,
                feed with
                {
                    HasMore = true,
                },
                feed with
                {
                    PageNumber = 2,
                },
                feed with
                {
                    PageNumber = 3,
                    HasMore = true,
                },
                feed with
                {
                    Articles = [],
                },
                feed with
                {
                    Syndication = new SyndicationOptions { FullText = false, Hub = "https://hub.example/" },
                },
            }
        )
            Assert.Equal([], FeedValidator.Validate(format.Write(page)));
        // The validator warns that a headline contains a tag. These samples have one on purpose.
        Assert.Equal(
            [],
            FeedValidator
                .Validate(format.Write(SyndicationSamples.CreateFeed(SyndicationSamples.Hostile())))
                .Where(problem => !problem.StartsWith("Contains", StringComparison.Ordinal))
        );
    }

    [Theory, MemberData(nameof(Xml))]
    public void Feed_pages_are_linked_according_to_RFC_5005(string file)
    {
        string[] Links(int number, bool more)
        {
            var root = Parsed(
                Format(file),
                SyndicationSamples.CreateFeed(SyndicationSamples.Full()) with
                {
                    PageNumber = number,
                    HasMore = more,
                }
            );
            return
            [
                .. (root.Element("channel") ?? root)
                    .Elements(Atom + "link")
                    .Where(link => (string?)link.Attribute("rel") != "alternate")
                    .Select(link => $"{link.Attribute("rel")!.Value} {link.Attribute("href")!.Value}"),
            ];
        }
        var address = "https://site.example/news/" + file;
        var hub = "hub https://site.example/websub";
        Assert.Equal([$"self {address}", hub], Links(1, false));
        Assert.Equal([$"self {address}", hub, $"first {address}", $"next {address}?page=2"], Links(1, true));
        Assert.Equal(
            [$"self {address}?page=3", hub, $"first {address}", $"previous {address}?page=2", $"next {address}?page=4"],
            Links(3, true)
        );
        Assert.Equal([$"self {address}?page=2", hub, $"first {address}", $"previous {address}"], Links(2, false));
    }

    [Fact]
    public void RSS_contains_the_full_article_and_its_media()
    {
        var channel = Parsed(FeedFormat.Rss, SyndicationSamples.CreateFeed(SyndicationSamples.All)).Element("channel")!;
        Assert.Equal("https://site.example/news", channel.Element("link")!.Value);
        Assert.Equal("Sun, 03 May 2026 12:59:00 GMT", channel.Element("lastBuildDate")!.Value);
        var item = channel.Elements("item").First();
        Assert.Equal("https://site.example/articles/0000000000000001", item.Element("guid")!.Value);
        Assert.Equal("https://site.example" + SyndicationSamples.Full().Path, item.Element("link")!.Value);
        Assert.Equal(
            ["Mara Velde", "Jun Sato"],
            item.Elements(FeedValidator.Dublin + "creator").Select(name => name.Value)
        );
        Assert.Equal(
            ["News", "Politics", "owls", "peace and other very long topics"],
            item.Elements("category").Select(name => name.Value)
        );
        Assert.Equal("They met at dusk &lt;in the barn&gt;.", item.Element("description")!.Value);
        Assert.Contains(
            "<title>Owls &#x26; mice",
            SyndicationSamples.DecodeUtf8(
                FeedFormat.Rss.Write(SyndicationSamples.CreateFeed(SyndicationSamples.Full()))
            )
        );
        Assert.Contains("<p>They <em>met</em> at dusk.", item.Element(FeedValidator.Content + "encoded")!.Value);
        Assert.Equal(
            ("https://video.example/owls.mp4", "video/mp4"),
            (
                (string?)item.Element("enclosure")!.Attribute("url"),
                (string?)item.Element("enclosure")!.Attribute("type")
            )
        );
        Assert.Equal(
            ["video", "image", "image"],
            item.Elements(Media + "content").Select(content => (string?)content.Attribute("medium"))
        );
        Assert.Equal("Northlight", item.Descendants(Media + "credit").Single().Value);
        Assert.Equal(
            "]]> bell  half  whole \ud83d\ude00 \"quoted\" </script>",
            channel.Elements("item").Last().Element("title")!.Value
        );
    }

    [Fact]
    public void Feed_text_shows_stored_pictures_where_available()
    {
        var feed = SyndicationSamples.CreateFeed(
            SyndicationSamples.Full() with
            {
                Pictures = [SyndicationSamples.StoredPicture],
            }
        );
        Assert.Contains(
            $"<img src=\"https://site.example/media/{SyndicationSamples.StoredPicture.MediaId}/1280.jpg\" alt=\"Two owls\">",
            FeedBodyWriter.Write(feed, feed.Articles[0])
        );
        Assert.Contains(
            "<img src=\"https://pictures.example/2.jpg\"",
            FeedBodyWriter.Write(feed, SyndicationSamples.Full())
        );
        Assert.Single(FeedBodyWriter.Write(feed, feed.Articles[0])!.Split("<img").Skip(1));
    }

    [Fact]
    public void Atom_entries_have_language_author_and_rights()
    {
        var feed = Parsed(FeedFormat.Atom, SyndicationSamples.CreateFeed(SyndicationSamples.All));
        Assert.Equal("2026-05-03T12:59:00+00:00", feed.Element(Atom + "updated")!.Value);
        var entries = feed.Elements(Atom + "entry").ToList();
        Assert.Equal(
            ["en-GB", "en", "fa", "en"],
            entries.Select(entry => (string?)entry.Attribute(XNamespace.Xml + "lang"))
        );
        Assert.Equal(["Mara Velde", "Jun Sato"], entries[0].Elements(Atom + "author").Select(author => author.Value));
        Assert.Equal("The Gazette", entries[1].Element(Atom + "author")!.Value);
        Assert.Equal("© The Gazette", entries[0].Element(Atom + "rights")!.Value);
        Assert.Equal("html", (string?)entries[2].Element(Atom + "content")!.Attribute("type"));
        Assert.Null(entries[1].Element(Atom + "content"));
    }

    [Fact]
    public void A_JSON_feed_has_the_fields_of_version_1_1()
    {
        var feed = JsonNode.Parse(
            FeedFormat.Json.Write(
                SyndicationSamples.CreateFeed(SyndicationSamples.All) with
                {
                    HasMore = true,
                    PageNumber = 2,
                }
            )
        )!;
        Assert.Equal("https://jsonfeed.org/version/1.1", (string?)feed["version"]);
        Assert.Equal("https://site.example/news", (string?)feed["home_page_url"]);
        Assert.Equal("https://site.example/news/feed.json?page=2", (string?)feed["feed_url"]);
        Assert.Equal("https://site.example/news/feed.json?page=3", (string?)feed["next_url"]);
        Assert.Equal("en", (string?)feed["language"]);
        var items = feed["items"]!.AsArray();
        Assert.Equal(4, items.Select(item => (string?)item!["id"]).Distinct().Count());
        foreach (var item in items)
        {
            Assert.True(item!["content_html"] is not null ^ item["content_text"] is not null);
            Assert.True(DateTimeOffset.TryParse((string?)item["date_published"], CultureInfo.InvariantCulture, out _));
            Assert.StartsWith("https://site.example/", (string?)item["url"]);
            Assert.NotNull(item["title"]);
            Assert.NotNull(item["authors"]);
        }
        Assert.Equal(
            ["Mara Velde", "Jun Sato"],
            items[0]!["authors"]!.AsArray().Select(author => (string?)author!["name"])
        );
        Assert.Equal("https://pictures.example/1.jpg", (string?)items[0]!["image"]);
        Assert.Equal(
            ("https://video.example/owls.mp4", "video/mp4", 92.4),
            (
                (string?)items[0]!["attachments"]![0]!["url"],
                (string?)items[0]!["attachments"]![0]!["mime_type"],
                (double)items[0]!["attachments"]![0]!["duration_in_seconds"]!
            )
        );
        Assert.Equal("fa", (string?)items[2]!["language"]);
        Assert.Null(items[3]!["external_url"]);
    }

    [Fact]
    public async Task A_JSON_feed_matches_its_schema()
    {
        var schema = await JsonSchema.FromFileAsync(
            Path.Combine(AppContext.BaseDirectory, "Rendering/Syndication/Schemas/json-feed.json")
        );
        var feed = SyndicationSamples.CreateFeed(SyndicationSamples.All);
        foreach (
            var page in new[]
            {
                feed,
                feed with
                {
                    HasMore = true,
                    PageNumber = 2,
                },
                feed with
                {
                    Articles = [],
                },
                feed with
                {
                    Syndication = new SyndicationOptions { FullText = false, Hub = "https://hub.example/" },
                },
                SyndicationSamples.CreateFeed(SyndicationSamples.Hostile()),
            }
        )
            Assert.Equal(
                [],
                schema
                    .Validate(SyndicationSamples.DecodeUtf8(FeedFormat.Json.Write(page)))
                    .Select(error => $"{error.Path}: {error.Kind}")
            );
    }

    [Fact]
    public void A_JSON_feed_over_its_size_limit_omits_the_longest_texts()
    {
        var articles = Enumerable
            .Range(1, 30)
            .Select(number =>
                SyndicationSamples.Persian(number) with
                {
                    Body = $"<p>{new string('ب', number * 500)}</p>",
                }
            )
            .ToList();
        var bytes = FeedFormat.Json.Write(SyndicationSamples.CreateFeed(articles));
        Assert.InRange(bytes.Length, JsonFeedWriter.Limit * 8 / 10, JsonFeedWriter.Limit - 1);
        var whole = JsonNode.Parse(bytes)!["items"]!
            .AsArray()
            .Select(item => item!["content_html"] is not null)
            .ToList();
        Assert.Equal(30, whole.Count);
        Assert.True(
            whole.TakeWhile(text => text).Count() == whole.Count(text => text),
            "The shortest keep their text."
        );
        Assert.InRange(whole.Count(text => text), 10, 29);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("Reuters; the gazette", false)]
    public void Feeds_contain_only_summaries_of_restricted_sources(string summaryOnly, bool whole)
    {
        var feed = SyndicationSamples.CreateFeed(SyndicationSamples.Full()) with
        {
            Syndication = new SyndicationOptions { SummaryOnly = summaryOnly },
        };
        Assert.Equal(
            whole,
            SyndicationSamples.DecodeUtf8(FeedFormat.Rss.Write(feed)).Contains("encoded>", StringComparison.Ordinal)
        );
        Assert.Equal(
            whole,
            SyndicationSamples.DecodeUtf8(FeedFormat.Atom.Write(feed)).Contains("<content", StringComparison.Ordinal)
        );
        Assert.Equal(
            whole,
            SyndicationSamples
                .DecodeUtf8(FeedFormat.Json.Write(feed))
                .Contains("content_html", StringComparison.Ordinal)
        );
        Assert.Contains("They met at dusk", SyndicationSamples.DecodeUtf8(FeedFormat.Json.Write(feed)));
    }

    [Theory]
    [InlineData("/feed.xml", "RSS", "")]
    [InlineData("/news/politics/feed.atom", "Atom", "/news/politics")]
    [InlineData("/ایران/feed.json", "JSON Feed", "/ایران")]
    [InlineData("/news/myfeed.xml", null, null)]
    [InlineData("/news", null, null)]
    [InlineData("feed.xml", null, null)]
    public void A_feed_address_gives_the_list_and_the_format(string path, string? format, string? list)
    {
        var found = FeedFormat.Parse(path);
        Assert.Equal((format, list), (found?.Format.Name, found?.List));
    }

    [Fact]
    public void The_same_articles_produce_identical_feeds()
    {
        foreach (var format in FeedFormat.All)
            Assert.Equal(
                format.Write(SyndicationSamples.CreateFeed(SyndicationSamples.All)),
                format.Write(SyndicationSamples.CreateFeed(SyndicationSamples.All))
            );
    }
}
