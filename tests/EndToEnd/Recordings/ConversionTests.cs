using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;
using static Broadsheet.Tests.EndToEnd.Recordings.TestFfmpeg;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>Uploads that the real ffmpeg converts.</summary>
[Trait("level", "all")]
public sealed class ConversionTests(ConversionTests.ConvertingSite fixture)
    : IClassFixture<ConversionTests.ConvertingSite>
{
    private const string Hlg = "-color_primaries bt2020 -color_trc arib-std-b67 -colorspace bt2020nc";

    private readonly OneProcessSite site = fixture.Site;

    [Theory]
    [InlineData("phone.mov", "320x180", "-c:v libx264 -c:a aac -movflags use_metadata_tags", "320x180")]
    [InlineData("hdr.mp4", "320x180", $"-c:v libx264 -pix_fmt yuv420p10le {Hlg} -c:a ac3", "320x180")]
    [InlineData("studio.mxf", "720x576", "-vf setfield=tff -flags +ildct -aspect 16:9 -ar 48000", "1024x576")]
    [InlineData("browser.webm", "321x181", "-c:v libvpx -deadline realtime -c:a libopus", "320x180")]
    [InlineData("screen.mkv", "320x180", "-c:v libx264 -pix_fmt yuv444p -c:a flac", "320x180")]
    [InlineData("camcorder.m2ts", "320x180", "-c:v libx264 -c:a ac3", "320x180")]
    [InlineData("archive.avi", "320x180", "-c:v mpeg4 -c:a pcm_s16le", "320x180")]
    public async Task A_video_becomes_H264_with_AAC_a_poster_and_no_location(
        string name,
        string size,
        string codecs,
        string shownSize
    )
    {
        var recording = await TestRecording.UploadAsync(
            site,
            await MakeAsync(name, $"{Film(size)} {codecs} {Location}")
        );

        var item = await recording.WaitForConversionAsync();

        var file = await DownloadAsync(item["playback.path"]!);
        var probe = await ProbeAsync(file);
        var video = probe["streams"]![0]!;
        Assert.Equal(["h264", "aac"], ListCodecs(probe));
        Assert.Equal(
            $"{shownSize} yuv420p progressive",
            $"{video["width"]}x{video["height"]} {video["pix_fmt"]} {video["field_order"]}"
        );
        Assert.NotEqual("arib-std-b67", (string?)video["color_transfer"]);
        Assert.InRange(file.AsSpan().IndexOf("moov"u8), 0, file.AsSpan().IndexOf("mdat"u8));
        Assert.DoesNotContain("creation_time", probe.ToJsonString());
        Assert.DoesNotContain("location\"", probe["format"]!.ToJsonString());
        Assert.DoesNotContain(Latitude, Encoding.Latin1.GetString(await DownloadAsync(recording.Url)));
        Assert.Equal(shownSize, $"{item["playback.poster.width"]}x{item["playback.poster.height"]}");
        Assert.Equal(size == "720x576", item["playback.lightPath"] is not null);
    }

    [Theory]
    [InlineData("recorder.wav", "pcm_s24le", "aac")]
    [InlineData("message.ogg", "libopus", "aac")]
    [InlineData("memo.m4a", "alac", "aac")]
    [InlineData("interview.mp3", "libmp3lame", "mp3")]
    public async Task Audio_becomes_a_file_that_podcast_directories_take(string name, string codec, string result)
    {
        var recording = await TestRecording.UploadAsync(site, await MakeAsync(name, $"{Tone} -c:a {codec} {Location}"));
        await site.PostArticleAsync(
            new
            {
                headline = name,
                language = "en",
                audio = new[] { new { address = recording.Url } },
            }
        );

        await recording.WaitForConversionAsync();

        var file = await DownloadAsync(recording.Url);
        Assert.Equal([result], ListCodecs(await ProbeAsync(file)));
        Assert.DoesNotContain(Latitude, Encoding.Latin1.GetString(file));
        Assert.Contains($"{recording.Url}\" length=\"{file.Length}\"", await site.GetTextAsync("/podcast.xml"));
    }

    [Fact]
    public async Task The_file_at_a_public_URL_stays_when_pages_get_a_better_one()
    {
        var recording = await TestRecording.UploadAsync(site, await MakeAsync("index-last.mp4", Film("160x90")));
        var before = await DownloadAsync(recording.Url);
        var id = await site.PostArticleAsync(
            new { headline = "Index last", videos = new[] { new { address = recording.Url } } }
        );

        var better = (await recording.WaitForConversionAsync())["playback.path"]!;

        Assert.NotEqual(recording.Url, better);
        Assert.Equal(before, await DownloadAsync(recording.Url));
        Assert.Contains($"<source src=\"{better}\"", await site.GetArticlePageAsync(id));
    }

    [Theory]
    [InlineData("trimmed.mp4")]
    [InlineData("trimmed.mov")]
    public async Task Footage_that_was_cut_away_is_not_published(string name)
    {
        var whole = await SaveAsync(
            "whole.mp4",
            "-f lavfi -i testsrc2=size=160x90:duration=4 -f lavfi -i sine=duration=4 -g 500"
        );
        var file = await MakeAsync(name, $"-ss 3 -i {whole} -c copy -movflags +faststart");
        Assert.InRange(await CountFramesAsync(file), 90, 100);

        var recording = await TestRecording.UploadAsync(site, file);

        await recording.WaitForConversionAsync();
        Assert.InRange(await CountFramesAsync(await DownloadAsync(recording.Url)), 24, 27);

        static async Task<int> CountFramesAsync(byte[] video) =>
            int.Parse((string)(await ProbeAsync(video))["streams"]![0]!["nb_frames"]!, null);
    }

    [Theory]
    [InlineData("dashboard.mp4", "")]
    [InlineData("camcorder.ts", "")]
    [InlineData("fragments.mp4", "-movflags frag_keyframe")]
    [InlineData("stream.mp4", "-movflags frag_keyframe+empty_moov+default_base_moof")]
    [InlineData("chained.mp4", "-movflags frag_keyframe+empty_moov+omit_tfhd_offset")]
    public async Task A_position_between_the_pictures_is_removed_and_they_still_decode(string name, string layout)
    {
        var message = $"0123456789abcdef0123456789abcdef+{Latitude}{new string('x', 400)}";
        var file = await MakeAsync(
            name,
            $"{Film()} -c:v libx264 -g 5 -c:a aac -bsf:v h264_metadata=sei_user_data={message} {layout}".Trim()
        );
        Assert.Contains(Latitude, Encoding.Latin1.GetString(file));

        var recording = await TestRecording.UploadAsync(site, file);

        foreach (var url in new[] { (await recording.WaitForConversionAsync())["playback.path"]!, recording.Url })
        {
            Assert.DoesNotContain(Latitude, Encoding.Latin1.GetString(await DownloadAsync(url)));
            var frames = await MakeAsync(
                "frames.gray",
                $"-xerror -err_detect explode -i {new Uri(site.Address, url)} "
                    + "-fps_mode passthrough -pix_fmt gray -f rawvideo"
            );
            Assert.InRange(frames.Length / (320 * 180), 25, 26);
        }
    }

    [Fact]
    public async Task A_second_audio_track_is_not_published()
    {
        var file = await MakeAsync("talkback.mp4", $"{Film()} -map 0 -map 1 -map 1 -c:v libx264 -c:a aac");
        Assert.Equal(["h264", "aac", "aac"], ListCodecs(await ProbeAsync(file)));

        var recording = await TestRecording.UploadAsync(site, file);
        await recording.WaitForConversionAsync();

        Assert.Equal(["h264", "aac"], ListCodecs(await ProbeAsync(await DownloadAsync(recording.Url))));
    }

    [Fact]
    public async Task The_response_and_the_report_of_an_import_name_what_is_left_out()
    {
        var arguments = $"{Film()} {Cues("Harbour")} -c:s mov_text";
        var reply = await SendAsync(site, "POST /api/recordings", await MakeAsync("subtitled.mp4", arguments));
        Assert.Equal("Subtitles", reply["omissions.0.kind"]);

        var export = new TestExport("https://bell.example");
        var post = export.Post(1, "Clip", $"<video src='{export.Origin}{export.GetUploadPath("clip.mov")}'></video>");
        var id = await site.UploadExportAsync(export.WordPress(post), "?dryRun=true&download=false");
        await site.WaitForImportAsync(id, "ready");
        var key = (await SendAsync(site, $"GET /api/imports/{id}/media"))["files.0.id"];
        await SendAsync(site, $"PUT /api/imports/{id}/media/{key}", await MakeAsync("clip.mov", arguments));
        await site.SettleAsync();
        await SendAsync(site, $"POST /api/imports/{id}/start?download=false");
        await site.WaitForImportAsync(id);

        Assert.Matches("lost: “Clip.*clip.mov: Embedded subtitles are left out", await site.ReadReportAsync(id));
    }

    [Fact]
    public async Task Silent_tracks_give_way_to_those_with_sound()
    {
        const string Tracks =
            "-f lavfi -t 1 -i anullsrc=channel_layout=mono -map 0 -map 2 -map 2 -map 1 -map 1 -ar 48000";
        var recording = await TestRecording.UploadAsync(site, await MakeAsync("four.mxf", $"{Film()} {Tracks}"));

        await recording.WaitForConversionAsync();

        var sound = await MakeAsync("sound.raw", $"-i {new Uri(site.Address, recording.Url)} -f u8");
        Assert.InRange(sound.Max(), 135, 255);
        Assert.Equal("SilentSound SilentSound", await recording.ListOmissionsAsync());
    }

    [Fact]
    public async Task A_picture_that_turns_upright_midway_is_not_stretched()
    {
        const string White = "-f lavfi -i color=white:duration=1:size=";
        byte[] file =
        [
            .. await MakeAsync("wide.ts", White + "320x180"),
            .. await MakeAsync("tall.ts", White + "180x320 -output_ts_offset 1.1"),
        ];
        var recording = await TestRecording.UploadAsync(site, file);

        await recording.WaitForConversionAsync();

        var frames = await MakeAsync(
            "frames.gray",
            $"-i {new Uri(site.Address, recording.Url)} -pix_fmt gray -f rawvideo"
        );
        Assert.Equal(320, frames[..320].Count(pixel => pixel > 128));
        Assert.InRange(frames[^320..].Count(pixel => pixel > 128), 100, 104);
    }

    [Fact]
    public async Task The_poster_is_not_the_black_start_of_a_video()
    {
        var file = await MakeAsync(
            "fade.mp4",
            "-f lavfi -i color=white:size=160x90:duration=4 -vf fade=in:start_time=3:duration=0.2"
        );

        var recording = await TestRecording.UploadAsync(site, file);

        await recording.WaitForConversionAsync();
        using var poster = NetVips.Image.NewFromBuffer(
            await site.Operator.GetByteArrayAsync($"/api/media/{recording.Id}/preview")
        );
        Assert.InRange(poster.Avg(), 200, 255);
    }

    [Theory]
    [InlineData("half.mov")]
    [InlineData("half.wav")]
    [InlineData("half.mkv")]
    [InlineData("half.mxf")]
    [InlineData("half.flac")]
    public async Task A_truncated_file_gets_an_error_and_is_never_public(string name)
    {
        var inputs = name.EndsWith("flac", StringComparison.Ordinal)
            ? "-f lavfi -i anoisesrc=duration=4:seed=1"
            : Film();
        var file = await MakeAsync(name, $"{inputs} -ar 48000");

        var reply = await SendAsync(site, "POST /api/recordings", file[..(file.Length / 3)]);

        if (reply.Status == 201)
        {
            var item = await new TestRecording(site, reply["id"]!, reply["url"]!).WaitForConversionAsync();
            Assert.Equal(("Failed", "Damaged"), (item["conversion.state"], item["conversion.fault"]));
            Assert.Equal(404, await GetStatusAsync(site, reply["url"]!));
        }
        else
            Assert.Contains("incomplete or damaged", reply["detail"]);
    }

    [Theory]
    [InlineData("#EXTM3U\n#EXT-X-TARGETDURATION:1\n#EXTINF:1,\nother.ts\n#EXT-X-ENDLIST\n")]
    [InlineData("ffconcat version 1.0\nfile other.ts\n")]
    public async Task A_playlist_that_is_named_like_a_video_is_rejected(string playlist)
    {
        Require();

        var reply = await SendAsync(site, "POST /api/recordings?name=clip.mp4", Encoding.UTF8.GetBytes(playlist));

        Assert.Equal(415, reply.Status);
        Assert.Contains("no video or audio file", reply["detail"]);
    }

    [Fact]
    public async Task A_recording_without_scratch_space_stops_with_a_reason_and_can_be_converted_later()
    {
        var file = await MakeAsync("large.avi", $"{Film()} -c:v rawvideo");
        await using var small = CreateSite();
        small.Settings["Transcoder__ScratchMegabytes"] = "1";
        await small.InitializeAsync();
        var recording = await TestRecording.UploadAsync(small, file);
        var id = await small.PostArticleAsync(
            new
            {
                headline = "Large",
                language = "en",
                videos = new[] { new { address = recording.Url } },
            }
        );

        await Poll.UntilAsync("the last attempt", async () =>
        {
            await small.AdvanceAsync(TimeSpan.FromMinutes(2));
            return (await SendAsync(small, "GET /api/recordings/conversions"))["pending"] == "0";
        });

        Assert.Contains("too little disk space", (await SendAsync(small, "GET /api/recordings/conversions"))["failed"]);
        Assert.Equal(404, await GetStatusAsync(small, recording.Url));
        Assert.Contains("is not available yet", await small.GetArticlePageAsync(id));
        foreach (var feed in (string[])["/tv/mrss.xml", "/tv/roku.json", "/feed.xml"])
            Assert.DoesNotContain(recording.Id, await small.Reader.GetStringAsync(feed));

        small.Settings.Remove("Transcoder__ScratchMegabytes");
        await small.RestartAsync();
        var (exitCode, output) = await CommandLine.RunAsync(small, "media", "prepare");

        Assert.True(exitCode == 0, output);
        await small.SettleAsync();
        Assert.Contains($"<source src=\"{recording.Url}\"", await small.GetArticlePageAsync(id));
        Assert.Matches("\"duration\":[12]\\b", await small.GetTextAsync("/tv/roku.json"));
    }

    [Fact]
    public async Task Derived_files_survive_a_restore_and_leave_with_their_article()
    {
        ServerProcess.RequireBackingServers();
        var file = await MakeAsync("wide.mp4", Film("960x540"));
        await using var origin = await StoreSite.StartAsync(CreateSite(), "sqlite");
        await using var restored = await StoreSite.StartAsync("mongodb");
        var recording = await TestRecording.UploadAsync(origin.Site, file);
        var id = await origin.Site.PostArticleAsync(
            new
            {
                headline = "Wide",
                language = "en",
                videos = new[] { new { address = recording.Url } },
            }
        );
        var item = await recording.WaitForConversionAsync();
        var poster = JsonNode.Parse(await origin.Site.GetTextAsync("/tv/roku.json"))!["shortFormVideos"]![0]![
            "thumbnail"
        ];
        string[] urls =
        [
            recording.Url,
            item["playback.path"]!,
            item["playback.lightPath"]!,
            new Uri((string)poster!).AbsolutePath,
        ];
        Assert.Equal(4, urls.Distinct().Count(url => url.Contains(recording.Id, StringComparison.Ordinal)));
        var folder = Path.Combine(origin.Site.Folder, "backup");
        await origin.RunAsync(0, "backup", folder);
        await restored.RunAsync(0, "restore", folder);

        foreach (var store in new[] { origin, restored })
        {
            await AssertStatusAsync(200);
            await store.SendAsync("POST", $"/api/articles/{id}/kill", new { reason = "A face can be seen" });
            await AssertStatusAsync(410);
            await store.RunAsync(0, "erase", id, "--yes");
            await AssertStatusAsync(404);

            async Task AssertStatusAsync(int status)
            {
                foreach (var url in urls)
                    Assert.Equal((url, status), (url, await GetStatusAsync(store.Site, url)));
            }
        }
        Assert.Empty(Directory.GetDirectories(Path.Combine(origin.Site.Data, "recordings")));
    }

    private static IEnumerable<string?> ListCodecs(JsonNode probe) =>
        probe["streams"]!.AsArray().Select(stream => (string?)stream!["codec_name"]);

    private Task<byte[]> DownloadAsync(string url) => site.Reader.GetByteArrayAsync(url);

    public sealed class ConvertingSite : IAsyncLifetime
    {
        public OneProcessSite Site { get; } = CreateSite();

        public ValueTask InitializeAsync() => Site.InitializeAsync();

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
