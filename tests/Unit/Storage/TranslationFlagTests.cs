using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Tests.Unit.Rendering.Syndication;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>The changes of an original after which its translations need a look.</summary>
public sealed class TranslationFlagTests
{
    private static readonly Article Original = SyndicationSamples.Full() with
    {
        KeyPoints = ["Ten hurt"],
        Videos = [new() { Address = "https://video.example/a.mp4", Captions = [new() { Text = "Ten" }] }],
        Audio = [new() { Address = "https://video.example/a.mp3" }],
    };

    [Theory]
    [InlineData("keyPoints", """["Two hurt"]""", true)]
    [InlineData("dateline", "\"BERN\"", true)]
    [InlineData("bylines.0.name", "\"Ann\"", true)]
    [InlineData("pictures.0.caption", "\"Another barn\"", true)]
    [InlineData("pictures.0.address", "\"https://pictures.example/blurred.jpg\"", true)]
    [InlineData("videos", "[]", true)]
    [InlineData("videos.0.address", "\"https://video.example/blurred.mp4\"", true)]
    [InlineData("videos.0.caption", "\"The quay\"", true)]
    [InlineData("videos.0.captions.0.text", "\"Two\"", true)]
    [InlineData("audio.0.address", "\"https://video.example/b.mp3\"", true)]
    [InlineData("topics", """["Bins"]""", false)]
    [InlineData("videos.0.duration", "12", false)]
    [InlineData("videos.0.playback", """{"isReady":true,"path":"/media/a/web.mp4","type":"video/mp4"}""", false)]
    public void A_change_flags_them_if_readers_read_see_or_hear_it(string path, string value, bool isFlagged)
    {
        var json = JsonSerializer.SerializeToNode(Original, JsonDefaults.Options)!;
        var steps = path.Split('.');
        var parent = steps[..^1]
            .Aggregate(json, (node, step) => (int.TryParse(step, out var index) ? node[index] : node[step])!);
        parent[steps[^1]] = JsonNode.Parse(value);

        Assert.Equal(
            isFlagged,
            !ArticleComparison.SaysTheSame(Original, json.Deserialize<Article>(JsonDefaults.Options)!)
        );
    }
}
