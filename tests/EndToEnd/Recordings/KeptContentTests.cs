using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;
using static Broadsheet.Tests.EndToEnd.Recordings.TestFfmpeg;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>The content that a conversion keeps, with each version of ffmpeg that sites have.</summary>
public abstract class KeptContentTests(OneProcessSite site)
{
    protected virtual OneProcessSite Site => site;

    [Theory]
    [InlineData("three.wav", 3, 2, "")]
    [InlineData("six.wav", 6, 3, "")]
    [InlineData("unmarked.mka", 6, 3, "-c:a pcm_s16le")]
    [InlineData("ten.wav", 10, 9, "")]
    [InlineData("sixteen.wav", 16, 12, "")]
    public async Task Every_microphone_is_in_the_mix(string name, int channels, int speaking, string codec)
    {
        var voices = Enumerable.Range(0, channels).Select(channel => channel == speaking ? "sin(3000*t)/2" : "0");

        var path = await ConvertAsync(name, $"-f lavfi -i aevalsrc={string.Join('|', voices)}:d=1 {codec}".Trim());

        Assert.InRange((await ListenAsync(Site, path))[5], 14, 64);
    }

    [Theory]
    [InlineData("gap.ts", "-c:v mpeg2video -c:a mp2", 3)]
    [InlineData("long-gap.ts", "-c:v mpeg2video -c:a mp2", 16)]
    [InlineData("gap.mp4", "-c:v libx264 -c:a aac -movflags +faststart", 3)]
    public async Task Sound_stays_in_step_after_a_dropout(string name, string codecs, int end)
    {
        var sound = $"sine=d={end + 2}:r=48000,volume=0:enable='lt(t,{end + 1})',aselect='not(between(t,1,{end}))'";

        var path = await ConvertAsync(name, $"-f lavfi -i color=s=64x64:r=5:d={end + 2} -f lavfi -i {sound} {codecs}");

        Assert.InRange(
            Array.FindIndex(await ListenAsync(Site, path), loudness => loudness > 5),
            10 * end + 9,
            10 * end + 11
        );
    }

    [Theory]
    [InlineData("chapters.mp3", "Start", "")]
    [InlineData("chapters.m4a", "Start", "-movflags +faststart")]
    [InlineData("chapters.mov", "Start", "")]
    [InlineData("chapters.webm", "Start", "")]
    [InlineData("late.mka", null, "")]
    public async Task Chapters_stay_with_their_titles_and_times(string name, string? first, string layout)
    {
        var path = await ConvertAsync(
            name,
            $"{Tone} {Chapters(first, "پل بزرگ", @"a=b; #c \\ d")} {Location} {layout}".Trim()
        );

        var probe = await ProbeAsync(await Site.Reader.GetByteArrayAsync(path));
        Assert.Equal(
            [$"0.0 {first}", "0.3 پل بزرگ", @"0.6 a=b; #c \ d"],
            probe["chapters"]!.AsArray().Select(one => $"{((string)one!["start_time"]!)[..3]} {one["tags"]?["title"]}")
        );
        Assert.DoesNotContain("location", probe["format"]!.ToJsonString());
    }

    [Theory]
    [InlineData("subtitled.mp4", "mov_text")]
    [InlineData("subtitled.mkv", "ass")]
    public async Task Embedded_subtitles_wait_for_an_editor_and_a_drones_positions_are_dropped(
        string name,
        string codec
    )
    {
        var inputs =
            $"{Film()} {Cues($"GPS (11.5678, {Latitude})")} {Cues("Harbour", "پل", "It sank at 54.3210, 10.1234")}";
        var file = await MakeAsync(
            name,
            $"{inputs} -map 0 -map 1 -map 2 -map 3 -c:s {codec} -metadata:s:s:1 language=per"
        );
        var recording = await TestRecording.UploadAsync(Site, file);

        var item = await recording.WaitForConversionAsync();

        Assert.Equal("Data Subtitles", await recording.ListOmissionsAsync());
        Assert.Equal(("2", "fa"), (item["source.subtitles.0.number"], item["source.subtitles.0.language"]));
        Assert.Contains("پل", (await SendAsync(Site, $"GET /api/recordings/{recording.Id}/subtitles/2"))["text"]);
        Assert.Equal(404, (await SendAsync(Site, $"GET /api/recordings/{recording.Id}/subtitles/1")).Status);
        foreach (var url in new[] { recording.Url, item["playback.path"]! })
            Assert.DoesNotMatch(
                $"Harbour|{Latitude}",
                Encoding.Latin1.GetString(await Site.Reader.GetByteArrayAsync(url))
            );
    }

    [Theory]
    [InlineData("encoded.mp4", "-pix_fmt yuv422p -bsf:v h264_metadata=colour_primaries=0:matrix_coefficients=3")]
    [InlineData("copied.mp4", "-bsf:v h264_metadata=transfer_characteristics=0:matrix_coefficients=3")]
    [InlineData("broadcast.ts", "-bsf:v mpeg2_metadata=matrix_coefficients=3")]
    public async Task A_reserved_colour_tag_is_no_damage(string name, string tags) =>
        Assert.Equal(200, await GetStatusAsync(Site, await ConvertAsync(name, $"{Film()} {tags}")));

    [Fact]
    public async Task A_QuickTime_file_without_a_type_is_converted()
    {
        var file = await MakeAsync("early.mov", Film());
        "free"u8.CopyTo(file.AsSpan(4));

        var item = await (await TestRecording.UploadAsync(Site, file)).WaitForConversionAsync();

        Assert.Equal("true", item["playback.isReady"]);
    }

    [Fact]
    public async Task An_editor_chooses_other_sound_tracks_and_no_URL_keeps_the_former_sound()
    {
        const string Late = "-f lavfi -i sine=d=2,volume=0:enable='lt(t,1.2)'";
        var recording = await TestRecording.UploadAsync(
            Site,
            await MakeAsync("two.mp4", $"{Film("960x540")} {Late} -map 0 -map 1 -map 2")
        );
        var id = await Site.PostArticleAsync(
            new { headline = "Two", videos = new[] { new { address = recording.Url } } }
        );
        var light = (await recording.WaitForConversionAsync())["playback.lightPath"]!;
        Assert.Equal("OtherSound", await recording.ListOmissionsAsync());
        Assert.Equal((true, false), await HearAsync(recording.Url));
        Assert.Equal(400, (await ChooseAsync(3)).Status);

        await ChooseAsync(1, 2);
        var mixed = (await recording.WaitForConversionAsync())["playback.path"]!;
        Assert.Equal((true, true), await HearAsync(mixed));
        Assert.Equal("", await recording.ListOmissionsAsync());

        await ChooseAsync(2);
        var second = (await recording.WaitForConversionAsync())["playback.path"]!;
        foreach (var url in new[] { recording.Url, light, mixed })
        {
            Assert.Equal(302, await GetStatusAsync(Site, url));
            Assert.Equal((false, true), await HearAsync(url));
        }
        Assert.Contains($"<source src=\"{second}\"", await Site.GetArticlePageAsync(id));

        Task<TestStory.Reply> ChooseAsync(params int[] sounds) =>
            SendAsync(Site, $"POST /api/recordings/{recording.Id}/reconversion", new { sounds });

        async Task<(bool First, bool Second)> HearAsync(string url)
        {
            var loudness = await ListenAsync(Site, url);
            return (loudness[5] > 5, loudness.ElementAtOrDefault(15) > 5);
        }
    }

    private async Task<string> ConvertAsync(string name, string arguments)
    {
        var recording = await TestRecording.UploadAsync(Site, await MakeAsync(name, arguments));
        var item = await recording.WaitForConversionAsync();
        Assert.Null(item["conversion"]);
        Assert.Null(item["omissions"]);
        return item["playback.path"]!;
    }
}
