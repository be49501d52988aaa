using System.Buffers.Binary;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>Uploaded video and audio. The samples are two seconds of a colour and a tone, from FFmpeg.</summary>
public sealed class RecordingTests(OneProcessSite site)
{
    [Theory]
    [InlineData("phone.mp4", "video/mp4", 2.0, 64, 48)]
    [InlineData("upright.mp4", "video/mp4", 2.0, 48, 64)]
    [InlineData("voice.m4a", "audio/mp4", 2.0, null, null)]
    [InlineData("clip.webm", "video/webm", 2.0, 64, 48)]
    [InlineData("streamed.webm", "audio/webm", null, null, null)]
    [InlineData("variable.mp3", "audio/mpeg", 2.0, null, null)]
    [InlineData("constant.mp3", "audio/mpeg", 2.0, null, null)]
    public async Task A_file_is_known_by_its_content(string name, string type, double? seconds, int? width, int? height)
    {
        var file = TestRecording.ReadSample(name);

        var stored = await UploadAsync(site, file);

        Assert.Equal(
            (type, file.Length, seconds, width, height),
            (
                (string?)stored["type"],
                (int)stored["size"]!,
                (double?)stored["duration"] is { } duration ? Math.Round(duration) : (double?)null,
                (int?)stored["width"],
                (int?)stored["height"]
            )
        );
        using var served = await site.Reader.GetAsync((string)stored["url"]!);
        Assert.Equal(type, served.Content.Headers.ContentType?.MediaType);
        Assert.Equal(file.Length, (await served.Content.ReadAsByteArrayAsync()).Length);
    }

    [Theory, Trait("level", "quick")]
    [InlineData("phone.mp4", "loci")]
    [InlineData("upright.mp4", "+52.5200+013.4050")]
    public async Task The_location_leaves_an_MP4_file_and_its_samples_stay(string name, string location)
    {
        var file = TestRecording.ReadSample(name);

        var served = await site.Reader.GetByteArrayAsync((string)(await UploadAsync(site, file))["url"]!);

        Assert.Contains(location, Encoding.Latin1.GetString(file));
        Assert.DoesNotContain(location, Encoding.Latin1.GetString(served));
        var samples = file.AsSpan().IndexOf("mdat"u8) - 4;
        var end = samples + BinaryPrimitives.ReadInt32BigEndian(file.AsSpan(samples));
        Assert.Equal(file[samples..end], served[samples..end]);
    }

    [Theory]
    [InlineData("clip.webm", "ENCODER")]
    [InlineData("variable.mp3", "TSSE")]
    public async Task The_tags_leave_a_WebM_or_MP3_file(string name, string tag)
    {
        var file = TestRecording.ReadSample(name);

        var served = await site.Reader.GetByteArrayAsync((string)(await UploadAsync(site, file))["url"]!);

        Assert.Contains(tag, Encoding.Latin1.GetString(file));
        Assert.DoesNotContain(tag, Encoding.Latin1.GetString(served));
        Assert.Equal(file[^200..], served[^200..]);
    }

    [Theory]
    [InlineData("phone.mp4", 3_000, 422, "incomplete")]
    [InlineData("upright.mp4", 1_500, 422, "incomplete")]
    [InlineData("clip.webm", 600, 422, "incomplete")]
    [InlineData("variable.mp3", 60, 422, "no MP3 audio")]
    [InlineData("phone.mp4", 0, 415, "not MP4, WebM or MP3")]
    [InlineData("RecordingTests.cs", 500, 415, "not MP4, WebM or MP3")]
    public async Task A_truncated_or_foreign_file_is_rejected(string name, int length, int status, string message)
    {
        using var content = new ByteArrayContent(TestRecording.ReadSample(name)[..length]);

        using var response = await site.Operator.PostAsync("/api/recordings", content);

        Assert.Equal(status, (int)response.StatusCode);
        Assert.Contains(message, await response.Content.ReadAsStringAsync());
    }

    [Fact, Trait("level", "all")]
    public async Task Recordings_reach_the_feeds_survive_a_restore_and_leave_with_their_article()
    {
        ServerProcess.RequireBackingServers();
        var starting = StoreSite.StartAsync("mongodb");
        await using var origin = await StoreSite.StartAsync("sqlite");
        await using var restored = await starting;
        // Larger than the gateway's limit for other bodies, and not a whole number of chunks.
        var episode = Enumerable
            .Repeat(TestRecording.ReadSample("constant.mp3"), 2_700)
            .SelectMany(part => part)
            .ToArray();
        var (audio, video) = (
            await UploadAsync(origin.Site, episode),
            await UploadAsync(origin.Site, TestRecording.ReadSample("phone.mp4"))
        );
        var (audioUrl, videoUrl) = ((string)audio["url"]!, (string)video["url"]!);
        Assert.Equal(audioUrl, (string?)(await UploadAsync(origin.Site, episode))["url"]);
        // Two files, and for the original of the video the one chunk in which it differs.
        var chunks = Directory.GetFiles(Path.Combine(origin.Site.Data, "recordings"), "*", SearchOption.AllDirectories);
        Assert.Equal((episode.Length >> 20) + 1 + 1 + 1, chunks.Length);
        var id = await origin.Site.PostArticleAsync(
            new
            {
                headline = "The harbour at dawn",
                language = "en",
                videos = new[] { new { address = videoUrl, duration = (double)video["duration"]! } },
                audio = new[] { new { address = audioUrl, size = episode.Length } },
            }
        );
        var path = await origin.Site.WaitForPathAsync(id);
        var folder = Path.Combine(origin.Site.Folder, "backup");
        await origin.RunAsync(0, "backup", folder);
        await restored.RunAsync(0, "restore", folder);
        await restored.Site.WaitForPathAsync(id);

        foreach (var store in new[] { origin, restored })
        {
            var reader = store.Site.Reader;
            string Absolute(string url) => new Uri(store.Site.Address, url).AbsoluteUri;
            var enclosure = XDocument
                .Parse(await reader.GetStringAsync("/podcast.xml"))
                .Descendants("enclosure")
                .Single();
            Assert.Equal(
                [Absolute(audioUrl), $"{episode.Length}", "audio/mpeg"],
                enclosure.Attributes().Select(attribute => attribute.Value)
            );
            Assert.Contains(Absolute(videoUrl), await reader.GetStringAsync("/tv/mrss.xml"));
            Assert.Contains(videoUrl, await reader.GetStringAsync(path));
            // The tag at the start is blanked.
            Assert.True((await reader.GetByteArrayAsync(audioUrl)).AsSpan(100).SequenceEqual(episode.AsSpan(100)));
            using var request = new HttpRequestMessage(HttpMethod.Get, audioUrl);
            request.Headers.Range = new(1_048_000, 2_100_000);
            using var part = await reader.SendAsync(request);
            Assert.Equal(HttpStatusCode.PartialContent, part.StatusCode);
            Assert.Equal(episode[1_048_000..2_100_001], await part.Content.ReadAsByteArrayAsync());

            await store.SendAsync("POST", $"/api/articles/{id}/kill", new { reason = "Wrong recording" });
            await store.Site.ExpectAsync("the audio to go", async () => await AskAsync(audioUrl) == 410);
            Assert.Equal(410, await AskAsync(videoUrl));
            await store.RunAsync(0, "erase", id, "--yes");
            Assert.Equal((404, 404), (await AskAsync(audioUrl), await AskAsync(videoUrl)));

            async Task<int> AskAsync(string url)
            {
                using var response = await reader.GetAsync(url, HttpCompletionOption.ResponseHeadersRead);
                return (int)response.StatusCode;
            }
        }
        Assert.Empty(Directory.GetDirectories(Path.Combine(origin.Site.Data, "recordings")));
    }

    private static async Task<JsonNode> UploadAsync(TestSite target, byte[] file)
    {
        using var content = new ByteArrayContent(file);
        using var response = await target.Operator.PostAsync("/api/recordings", content);
        Assert.True(response.StatusCode == HttpStatusCode.Created, await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;
    }
}
