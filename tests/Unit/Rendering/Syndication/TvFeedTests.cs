using System.Text.Json.Nodes;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Syndication.Tv;
using NJsonSchema;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering.Syndication;

/// <summary>Feeds of videos against the schemas of those who read them.</summary>
public sealed class TvFeedTests
{
    private static readonly SyndicationOptions Syndication = new();

    // Each is an article with a video of another kind; the last two cannot be played on a TV set.
    private static readonly IReadOnlyList<Article> Articles =
    [
        SyndicationSamples.Full(1),
        CreateArticle(2, new Video { Address = "https://video.example/live/master.m3u8?token=1", Duration = 3600 }),
        CreateArticle(
            3,
            new Video
            {
                Address = "https://video.example/a.mpd",
                Width = 3840,
                Height = 2160,
            }
        ),
        CreateArticle(
            4,
            new Video
            {
                Address = "https://video.example/a",
                Type = "video/quicktime",
                Title = new string('t', 400),
            }
        ),
        SyndicationSamples.Full(5) with
        {
            Videos = [CreateVideo("1"), CreateVideo("2")],
            Standfirst = string.Join(' ', Enumerable.Repeat("word", 200)),
            Section = ["Sport", "Football"],
            Topics = [new string('x', 21), "sport", "\"q\""],
        },
        SyndicationSamples.Persian(6) with
        {
            Videos = [CreateVideo("3")],
            Pictures = [],
        },
        SyndicationSamples.Hostile(7) with
        {
            Pictures = [],
            Videos = [CreateVideo("4") with { Title = "\u0007 ]]> & co", Caption = " " }],
        },
        CreateArticle(8, new Video { Address = "https://video.example/a.webm", Type = "video/webm" }),
        CreateArticle(9, new Video { Address = "javascript:alert(1)", Type = "video/mp4" }),
    ];

    private static IReadOnlyList<TvVideo> Videos =>
        [.. Articles.SelectMany(article => TvVideo.ListPlayable(SyndicationSamples.Scope, article))];

    private static Article CreateArticle(int number, Video video) =>
        SyndicationSamples.Bare(number) with
        {
            Videos = [video],
        };

    private static Video CreateVideo(string name) =>
        new() { Address = $"https://video.example/{name}.mp4", Duration = 12.2 };

    [Fact]
    public async Task The_Roku_channel_feed_matches_its_schema()
    {
        var feed = RokuChannelWriter.Write(SyndicationSamples.Scope, Videos, SyndicationSamples.Noon);
        await AssertMatchesSchemaAsync("roku-channel", feed);
        var videos = JsonNode.Parse(feed)!["shortFormVideos"]!.AsArray();
        Assert.Equal(8, videos.Count);
        Assert.Equal(8, videos.Select(video => (string?)video!["id"]).Distinct().Count());
        Assert.Equal(
            ["0000000000000005", "0000000000000005-2"],
            videos.Skip(4).Take(2).Select(video => (string)video!["id"]!)
        );
        Assert.Equal(
            ["MP4 FHD 5800", "HLS HD ", "DASH UHD ", "MOV HD 2000"],
            videos
                .Take(4)
                .Select(video => video!["content"]!["videos"]![0]!)
                .Select(file => $"{file["videoType"]} {file["quality"]} {file["bitrate"]}")
        );
        Assert.Equal(93, (int)videos[0]!["content"]!["duration"]!);
        Assert.Equal("https://pictures.example/3.png", (string?)videos[0]!["thumbnail"]);
        Assert.Equal("https://pictures.example/1.jpg", (string?)videos[4]!["thumbnail"]);
        Assert.StartsWith("https://site.example/assets/card.", (string?)videos[7]!["thumbnail"]);
        Assert.Equal(["Sport", "Football", "\"q\""], videos[4]!["tags"]!.AsArray().Select(tag => (string)tag!));
        Assert.Equal(["news", "sports"], videos[4]!["genres"]!.AsArray().Select(genre => (string)genre!));
        Assert.All(videos, video =>
            Assert.NotEqual((string?)video!["shortDescription"], (string?)video["longDescription"])
        );
    }

    [Fact]
    public void The_Roku_channel_feed_stays_under_its_size_limit()
    {
        var long500 = string.Concat(Enumerable.Repeat("ا", 490));
        var video = TvVideo
            .ListPlayable(
                SyndicationSamples.Scope,
                SyndicationSamples.Full() with
                {
                    Headline = long500,
                    Standfirst = long500,
                    Topics = [.. Enumerable.Range(0, 50).Select(number => new string('ب', 18) + number)],
                }
            )
            .Single();
        var feed = RokuChannelWriter.Write(
            SyndicationSamples.Scope,
            Enumerable.Repeat(video, 1000),
            SyndicationSamples.Noon
        );
        Assert.InRange(feed.Length, RokuChannelWriter.Limit * 9 / 10, RokuChannelWriter.Limit);
        Assert.NotNull(JsonNode.Parse(feed));
    }

    [Fact]
    public async Task The_Roku_search_feed_matches_its_schema()
    {
        var feed = RokuSearchWriter.Write(
            SyndicationSamples.Scope,
            Syndication,
            Videos,
            "https://site.example/tv/roku-search.json?page=2"
        );
        await AssertMatchesSchemaAsync("roku-search", feed);
        var root = JsonNode.Parse(feed)!;
        Assert.Equal("fa", (string?)root["assets"]![4]!["titles"]![0]!["languages"]![0]);
        Assert.Equal(
            (string?)root["assets"]![0]!["id"],
            (string?)root["assets"]![0]!["content"]!["playOptions"]![0]!["playId"]
        );
        // Two of the eight videos have no duration.
        Assert.Equal(
            ["shortForm 93", "tvSpecial 3600", .. Enumerable.Repeat("shortForm 13", 4)],
            root["assets"]!.AsArray().Select(asset => $"{asset!["type"]} {asset["durationInSeconds"]}")
        );

        await AssertMatchesSchemaAsync(
            "roku-search",
            RokuSearchWriter.Write(SyndicationSamples.Scope, Syndication, [], null)
        );
    }

    [Theory]
    [InlineData("en-GB", "en")]
    [InlineData("zh-Hant", "zh")]
    [InlineData("tlh", null)]
    [InlineData("und", null)]
    public void The_Roku_search_feed_omits_unknown_languages(string language, string? known) =>
        Assert.Equal(known, RokuSearchWriter.Language(language));

    [Fact]
    public void The_Media_RSS_feed_has_all_required_fields()
    {
        var feed = MrssWriter.Write(
            SyndicationSamples.Scope,
            [],
            Videos,
            "https://site.example/tv/mrss.xml",
            "https://site.example/tv/mrss.xml?page=2"
        );
        Assert.Empty(FeedValidator.Validate(feed));
        var items = XDocument.Parse(SyndicationSamples.DecodeUtf8(feed)).Descendants("item").ToList();
        Assert.Equal(8, items.Count);
        foreach (var item in items)
        {
            foreach (var name in new[] { "title", "description", "thumbnail", "content", "category" })
                Assert.NotNull(item.Element(FeedValidator.Media + name));
            Assert.NotNull(item.Element("guid"));
            Assert.NotNull(item.Element("pubDate"));
            // rokudev/feed-specifications, mrss-feed-specification.md.
            Assert.InRange(item.Element(FeedValidator.Media + "description")!.Value.Length, 1, 200);
            Assert.StartsWith("https://", (string?)item.Element(FeedValidator.Media + "thumbnail")!.Attribute("url"));
            Assert.StartsWith("https://", (string?)item.Element(FeedValidator.Media + "content")!.Attribute("url"));
        }
        var content = items[0].Element(FeedValidator.Media + "content")!;
        Assert.Equal(
            ("https://video.example/owls.mp4", "93", "video/mp4", "5800"),
            (
                (string?)content.Attribute("url"),
                (string?)content.Attribute("duration"),
                (string?)content.Attribute("type"),
                (string?)content.Attribute("bitrate")
            )
        );
    }

    private static async Task AssertMatchesSchemaAsync(string name, byte[] json)
    {
        var schema = await JsonSchema.FromFileAsync(
            Path.Combine(AppContext.BaseDirectory, "Rendering/Syndication/Schemas", name + ".json")
        );
        Assert.Equal(
            [],
            schema.Validate(SyndicationSamples.DecodeUtf8(json)).Select(error => $"{error.Path}: {error.Kind}")
        );
    }
}
