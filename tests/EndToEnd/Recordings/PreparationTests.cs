using System.Text;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Imports;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;
using static Broadsheet.Tests.EndToEnd.Recordings.TestFfmpeg;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary><c>media prepare</c> and <c>media recover</c>, with the files of an earlier release.</summary>
[Trait("level", "all")]
public sealed class PreparationTests
{
    [Fact]
    public async Task Preparing_removes_locations_and_nothing_else_until_loss_is_allowed()
    {
        Require();
        await using var store = await StoreSite.StartAsync(CreateSite(), "sqlite");
        TestRecording[] files =
        [
            await RestoreAsync("video/mp4", "two.mp4", $"{Film()} -map 0 -map 1 -map 1 -ac 2"),
            await RestoreAsync("video/mp4", "subtitled.mp4", $"{Film()} {Cues("Harbour")} -c:s mov_text"),
            await RestoreAsync("audio/mpeg", "titled.mp3", $"{Tone} {Location} -metadata title=Harbour"),
            await RestoreAsync("audio/webm", "titled.webm", $"{Tone} {Location} -metadata artist=Harbour"),
            await RestoreAsync("audio/mpeg", "chapter.mp3", $"{Tone} {Chapters("Harbour")} {Location}"),
            await RestoreAsync(
                "video/mp4",
                "drone.mp4",
                $"{Film()} {Cues($"GPS (11.5678, {Latitude})")} -c:s mov_text"
            ),
        ];

        var output = await store.RunAsync(0, "media", "prepare");

        Assert.Equal(files[..4], files.Where(file => output.Contains(file.Id, StringComparison.Ordinal)));
        Assert.Equal(
            ["3", "3 words", "1 words", "1 words", "1 words", "2"],
            await Task.WhenAll(files.Select(DescribeAsync))
        );
        Assert.Equal(409, (await SendAsync(store.Site, $"POST /api/recordings/{files[0].Id}/reconversion")).Status);
        Assert.Contains(files[0].Id, await store.RunAsync(0, "media", "prepare"));

        await store.RunAsync(0, "media", "prepare", "--allow-loss");

        Assert.Equal(["2", "2", "1", "1", "1 words", "2"], await Task.WhenAll(files.Select(DescribeAsync)));
        Assert.Contains("Harbour", await store.GetAsync($"/api/recordings/{files[1].Id}/subtitles/1"));
        Assert.Contains(Latitude, await store.GetAsync($"/api/recordings/{files[2].Id}/original"));

        async Task<TestRecording> RestoreAsync(string type, string name, string arguments) =>
            await TestRecording.RestoreAsync(store.Site, await MakeAsync(name, arguments), type);
    }

    [Theory]
    [InlineData("mp4", "-c:s mov_text", 3)]
    [InlineData("mp4", "-c:s mov_text -movflags frag_keyframe+empty_moov", 4)]
    [InlineData("webm", "-c:v libvpx -deadline realtime", 4)]
    public async Task A_flight_log_leaves_any_container_and_the_subtitles_beside_it_stay(
        string type,
        string arguments,
        int streams
    )
    {
        Require();
        var reading = $"<font size=\"28\">GPS (11.5678, {Latitude})</font>";
        var tracks = $"{Cues(reading, reading)} {Cues("Harbour")} -map 0 -map 1 -map 2 -map 3";
        var file = await MakeAsync("drone." + type, $"{Film()} {tracks} {arguments}");
        await using var store = await StoreSite.StartAsync(CreateSite(), "sqlite");
        var recording = await TestRecording.RestoreAsync(store.Site, file, "video/" + type);

        Assert.Contains(recording.Id, await store.RunAsync(0, "media", "prepare"));

        Assert.Equal($"{streams} words", await DescribeAsync(recording));
    }

    [Fact]
    public async Task Preparing_makes_no_original_for_a_killed_article()
    {
        var file = await MakeAsync("source.mp3", $"{Tone} {Location}");
        await using var store = await StoreSite.StartAsync(CreateSite(), "sqlite");
        var recording = await TestRecording.RestoreAsync(store.Site, file, "audio/mpeg");
        var audio = new[] { new { address = recording.Url } };
        var id = await store.Site.PostArticleAsync(new { headline = "Source", audio });
        await store.Site.WaitForPathAsync(id);
        await store.SendAsync("POST", $"/api/articles/{id}/kill", new { reason = "A voice can be heard" });
        await store.Site.SettleAsync();

        await store.RunAsync(0, "media", "prepare");

        Assert.Equal(404, (await SendAsync(store.Site, $"GET /api/recordings/{recording.Id}/original")).Status);
    }

    [Fact]
    public async Task Erased_subtitles_return_from_a_backup_without_the_location()
    {
        var file = await MakeAsync(
            "subtitled.mp4",
            $"{Film()} {Cues("Harbour")} -c:s mov_text {Location} -movflags use_metadata_tags"
        );
        await using var store = await StoreSite.StartAsync(CreateSite(), "sqlite");
        var recording = await TestRecording.RestoreAsync(store.Site, file, "video/mp4", new string('a', 32));
        var folder = Path.Combine(store.Site.Folder, "backup");
        await store.RunAsync(0, "backup", folder);
        // Release 0.5 blanked a stored file as it is blanked at an upload.
        var blanked = await store.Site.Reader.GetByteArrayAsync(
            (await TestRecording.UploadAsync(store.Site, file)).Url
        );
        await TestRecording.RestoreAsync(store.Site, blanked, "video/mp4", recording.Id);
        await store.RunAsync(0, "media", "prepare");
        var copy = recording with { Url = $"/media/{recording.Id}/web.mp4" };
        Assert.Contains("subtitles", await store.RunAsync(0, "media", "recover", folder, "--dry-run"));
        Assert.Equal("2", await DescribeAsync(copy));

        Assert.Contains(recording.Id, await store.RunAsync(0, "media", "recover", folder));

        await recording.WaitForConversionAsync();
        Assert.Equal("3 words", await DescribeAsync(recording));
        Assert.Equal("3 words", await DescribeAsync(copy));
        Assert.DoesNotContain(recording.Id, await store.RunAsync(0, "media", "recover", folder));
    }

    // The number of streams that readers get, and whether the file has its words.
    private static async Task<string> DescribeAsync(TestRecording recording)
    {
        var file = await recording.Site.Reader.GetByteArrayAsync(await recording.Site.FollowAsync(recording.Url));
        var text = Encoding.Latin1.GetString(file);
        Assert.DoesNotContain(Latitude, text);
        var streams = (await ProbeAsync(file))["streams"]!.AsArray().Count;
        return text.Contains("Harbour", StringComparison.Ordinal) ? $"{streams} words" : $"{streams}";
    }
}
