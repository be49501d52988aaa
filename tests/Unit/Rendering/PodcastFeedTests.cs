using System.Xml.Linq;
using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The podcast has what Apple's and Spotify's directories ask for.</summary>
public sealed class PodcastFeedTests : RenderingServiceTestBase
{
    private static readonly XNamespace Itunes = "http://www.itunes.com/dtds/podcast-1.0.dtd";

    public PodcastFeedTests()
    {
        Settings["Syndication:PodcastEmail"] = "audio@site.example";
        Settings["Syndication:PodcastExplicit"] = "true";
    }

    [Fact]
    public async Task The_channel_names_its_owner_and_its_rating()
    {
        var channel = await ReadChannelAsync();
        Assert.Equal("audio@site.example", (string?)channel.Element(Itunes + "owner")?.Element(Itunes + "email"));
        Assert.Equal("true", (string?)channel.Element(Itunes + "explicit"));
    }

    [Theory]
    [InlineData("a.mp3", null, "audio/mpeg")]
    [InlineData("a", "audio/mpeg", "audio/mpeg")]
    [InlineData("a", "Audio/MP3", "audio/mpeg")]
    [InlineData("a.mp3?from=feed", "application/octet-stream", "audio/mpeg")]
    [InlineData("a.m4a", null, "audio/x-m4a")]
    [InlineData("a.m4a", "audio/aac", "audio/x-m4a")]
    [InlineData("a", "audio/mp4", "audio/x-m4a")]
    [InlineData("a", "audio/x-m4a", "audio/x-m4a")]
    [InlineData("a.webm", "audio/webm", null)]
    [InlineData("a.ogg", null, null)]
    public async Task Only_MP3_and_M4A_are_episodes_with_Apples_types(string file, string? type, string? expected)
    {
        var channel = await ReadChannelAsync(new AudioFile { Address = "https://audio.example/" + file, Type = type });
        Assert.Equal(expected, (string?)channel.Element("item")?.Element("enclosure")!.Attribute("type"));
    }

    [Fact]
    public async Task An_episode_is_the_first_file_that_directories_take()
    {
        var channel = await ReadChannelAsync(
            new AudioFile { Address = "https://audio.example/a.ogg", Size = 1 },
            new AudioFile { Address = "https://audio.example/a.mp3", Size = 2 },
            new AudioFile { Address = "https://audio.example/b.mp3", Size = 3 }
        );
        Assert.Equal(
            ["https://audio.example/a.mp3", "2", "audio/mpeg"],
            channel.Descendants("enclosure").Attributes().Select(attribute => attribute.Value)
        );
    }

    private async Task<XElement> ReadChannelAsync(params AudioFile[] audio)
    {
        await Model.StoreAsync([ArticleSamples.Published(ArticleSamples.Plain(4) with { Audio = audio })], default);
        return XDocument.Parse(await Reader.GetStringAsync("/podcast.xml")).Root!.Element("channel")!;
    }
}
