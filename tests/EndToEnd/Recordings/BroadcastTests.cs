using System.Text;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>A broadcaster with two editions, a mirror and a live channel, and without ffmpeg.</summary>
public sealed class BroadcastTests(BroadcastTests.BroadcasterSite fixture)
    : IClassFixture<BroadcastTests.BroadcasterSite>
{
    private const string Stream = "https://tv.example/live.m3u8";

    private readonly OneProcessSite site = fixture.Site;
    private readonly TestStory story = new(fixture.Site);

    [Theory]
    [InlineData("/tv/roku.json")]
    [InlineData("/tv/mrss.xml")]
    [InlineData("/podcast.xml")]
    [InlineData("/en/tv/mrss.xml")]
    public async Task A_feed_on_a_mirror_has_the_mirrors_URLs_and_the_same_ids(string feed)
    {
        await PublishAsync("en");

        var main = await site.Reader.GetStringAsync(feed);
        var mirrored = await site.Reader.GetStringAsync(new Uri(site.Mirror, feed));

        Assert.Contains($"{site.Mirror}media/", mirrored);
        Assert.DoesNotContain($"{site.Address}media/", mirrored);
        Assert.Contains(story.Id, mirrored);
        Assert.Equal(main, mirrored.Replace(site.Mirror.ToString(), site.Address.ToString()));
        Assert.DoesNotContain(site.Mirror.ToString(), await site.Reader.GetStringAsync($"{feed}?mirror=localhost"));
        if (feed.EndsWith(".xml", StringComparison.Ordinal))
            Assert.Equal(ListIds(main), ListIds(mirrored));

        static IEnumerable<string> ListIds(string xml) =>
            XDocument.Parse(xml).Descendants("guid").Select(id => id.Value);
    }

    [Theory]
    [InlineData("/tv/roku.json", "\"language\":\"fa\"")]
    [InlineData("/tv/roku-search.json", "\"defaultLanguage\":\"fa\"")]
    [InlineData("/tv/mrss.xml", "<language>fa</language>")]
    [InlineData("/podcast.xml", "<language>fa</language>")]
    public async Task An_edition_has_its_own_feeds_beside_those_of_the_whole_site(string feed, string language)
    {
        await PublishAsync("fa");

        Assert.Contains(story.Id, await site.Reader.GetStringAsync(feed));
        Assert.Contains(story.Id, await site.Reader.GetStringAsync("/fa" + feed));
        Assert.Contains(language, await site.Reader.GetStringAsync("/fa" + feed));
        Assert.DoesNotContain(story.Id, await site.Reader.GetStringAsync("/en" + feed));
        Assert.Equal(404, await GetStatusAsync(site, "/de" + feed));
    }

    [Fact, Trait("level", "quick")]
    public async Task A_recording_plays_at_its_place_in_the_text_with_its_own_credit()
    {
        var url = (await TestRecording.UploadAsync(site, "phone.mp4")).Url;
        var body = $"<p>Before</p><video src=\"{url}\"></video><p>After, see <a href=\"{url}\">the file</a></p>";

        await story.PostAsync(
            new
            {
                body,
                videos = new[]
                {
                    new
                    {
                        address = url,
                        caption = "<b>Quay",
                        credit = "Ann & Bo",
                    },
                },
            }
        );

        await story.WaitForPageAsync("After");
        var page = (await site.GetArticlePageAsync(story.Id))!;
        Assert.Matches($"(?s)Before</p>.*<source src=\"{url}\".*&lt;b&gt;Quay.*Ann &amp; Bo.*After, see <a", page);
        Assert.Equal(2, page.Split("<video ").Length);
        Assert.Contains("\"summary\":\"Before After, see the file\"", await site.GetTextAsync("/feed.json"));
    }

    [Theory]
    [InlineData("PATCH", """{"body":"<p>Look: <video src='PATH'></video></p>"}""", true)]
    [InlineData(
        "PATCH",
        """{"body":"<video src='https://video.example/a.mp4'></video><video src='PATH'></video>"}""",
        true
    )]
    [InlineData("PATCH", """{"body":"<p>See <a href='PATH#t=1'>the film</a>.</p>"}""", false)]
    [InlineData("PATCH", """{"videos":[{"address":"MIRROR"}]}""", true)]
    [InlineData("PATCH", """{"videos":[{"address":"COPY"}]}""", true)]
    [InlineData("POST /posts", """{"body":"<video src='URL'></video>"}""", false)]
    public async Task A_recording_leaves_with_its_article_however_that_names_it(
        string line,
        string change,
        bool hasPlayer
    )
    {
        // A box at the end makes it a file of its own.
        byte[] file =
        [
            .. TestRecording.ReadSample("upright.mp4"),
            0,
            0,
            0,
            24,
            .. "free"u8,
            .. Guid.NewGuid().ToByteArray(),
        ];
        var path = (await TestRecording.UploadAsync(site, file)).Url;
        await story.PostAsync(new { kind = "Live" });
        await story.ReadAsync();
        var reply = await story.SendAsync(
            line,
            change
                .Replace("PATH", path)
                .Replace("URL", new Uri(site.Address, path).AbsoluteUri)
                .Replace("MIRROR", new Uri(site.Mirror, path).AbsoluteUri)
                .Replace("COPY", path.Replace("video.", "web."))
        );
        Assert.True(reply.Status < 300, reply.Text);
        await story.WaitForPageAsync(hasPlayer ? $"<source src=\"{path}\"" : path);

        await story.SendAsync("POST /kill", new { reason = "A face can be seen" });
        Assert.Equal(410, await GetStatusAsync(site, path));
        await story.SendAsync("POST /erase");
        Assert.Equal(404, await GetStatusAsync(site, path));
    }

    [Fact]
    public async Task A_file_that_browsers_cannot_play_is_accepted_with_a_warning()
    {
        var file = TestRecording.ReadSample("phone.mp4");
        var codec = file.AsSpan().IndexOf("stsd"u8) + 16;
        "hvc1"u8.CopyTo(file.AsSpan(codec));

        var reply = await SendAsync(site, "POST /api/recordings", file);

        Assert.Contains("install ffmpeg", reply["warning"]);
        Assert.Equal(200, await GetStatusAsync(site, reply["url"]!));
        Assert.Null((await SendAsync(site, "POST /api/recordings", TestRecording.ReadSample("phone.mp4")))["warning"]);
    }

    [Fact]
    public async Task Subtitles_are_read_in_the_code_page_of_their_language_and_unusable_ones_are_reported()
    {
        var subtitles = CodePagesEncodingProvider
            .Instance.GetEncoding(1256)!
            .GetBytes("1\n00:00:01,000 --> 00:00:02,000\nسلام پدر\n");
        await using var server = await LocalWebServer.StartAsync(context =>
            context.Request.Path == "/fa.srt"
                ? context.Response.Body.WriteAsync(subtitles).AsTask()
                : context.Response.WriteAsync("No")
        );
        var captions = ((string[])["fa", "en"]).Select(language => new
        {
            language,
            address = $"http://127.0.0.1:{server.Port}/{language}.srt",
        });

        await story.PostAsync(new { videos = new[] { new { address = "https://video.example/a.mp4", captions } } });

        var stored = await story.ReadAsync();
        Assert.Contains("سلام پدر", stored["article.videos.0.captions.0.text"]);
        Assert.Contains("no subtitles with times", stored.Text);
        Assert.Contains("سلام پدر", (await SendAsync(site, "POST /api/subtitles?language=fa", subtitles))["text"]);
    }

    [Fact, Trait("level", "quick")]
    public async Task A_live_channel_has_a_page_a_link_a_block_and_entries_in_the_feeds_of_its_edition()
    {
        var channel = new
        {
            id = "news",
            name = "Ninety <9>",
            language = "fa",
            streams = new[] { Stream },
        };
        Assert.Equal(
            200,
            (await SendAsync(site, "PATCH /api/site/settings", new { channels = new[] { channel } })).Status
        );
        await story.PostAsync(new { body = $"<p>Watch</p><video src=\"{Stream}\"></video>" });

        await story.WaitForPageAsync("class=\"film channel\"");
        Assert.Contains("Ninety &lt;9&gt;", await site.Reader.GetStringAsync("/fa/_live/news"));
        Assert.Contains("href=\"/fa/_live/news\"", await site.Reader.GetStringAsync("/fa"));
        Assert.DoesNotContain("_live/news", await site.Reader.GetStringAsync("/"));
        Assert.Contains("/fa/_live/news", await site.Reader.GetStringAsync("/feed.json"));
        var live = JsonNode.Parse(await site.Reader.GetStringAsync("/fa/tv/roku.json"))!["liveFeeds"]![0]!;
        Assert.Equal(Stream, (string?)live["content"]!["videos"]![0]!["url"]);
        Assert.Contains("expression=\"nonstop\"", await site.Reader.GetStringAsync("/tv/mrss.xml"));
        Assert.DoesNotContain(Stream, await site.Reader.GetStringAsync("/en/tv/mrss.xml"));

        await SendAsync(site, "PATCH /api/site/settings", new { channels = Array.Empty<object>() });
        Assert.Equal(404, await GetStatusAsync(site, "/fa/_live/news"));
        Assert.DoesNotContain(Stream, await site.Reader.GetStringAsync("/tv/mrss.xml"));
    }

    [Theory]
    [InlineData("rtmp://tv.example/live")]
    [InlineData("javascript:alert(1)")]
    [InlineData("https://name:secret@tv.example/live.m3u8")]
    public async Task A_channel_that_browsers_cannot_play_is_rejected(string stream)
    {
        var channel = new
        {
            id = "news",
            name = "News",
            streams = new[] { stream },
        };

        var reply = await SendAsync(site, "PATCH /api/site/settings", new { channels = new[] { channel } });

        Assert.Equal(400, reply.Status);
        Assert.Contains("URL of an HLS playlist", reply.Text);
    }

    private async Task PublishAsync(string language)
    {
        var videos = new[] { new { address = (await TestRecording.UploadAsync(site, "phone.mp4")).Url } };
        var audio = new[] { new { address = (await TestRecording.UploadAsync(site, "voice.m4a")).Url } };
        await story.PostAsync(
            new
            {
                language,
                videos,
                audio,
            }
        );
        await story.WaitForPageAsync("<video");
    }

    public sealed class BroadcasterSite : IAsyncLifetime
    {
        public OneProcessSite Site { get; } =
            new() { Settings = { ["Site__Editions__0__Language"] = "fa", ["Site__Editions__0__Name"] = "پیک" } };

        public ValueTask InitializeAsync() => Site.InitializeAsync();

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
