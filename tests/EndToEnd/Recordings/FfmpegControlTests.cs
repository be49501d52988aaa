using System.Runtime.Versioning;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;
using static Broadsheet.Tests.EndToEnd.Recordings.TestFfmpeg;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>The real ffmpeg behind a script that holds or spoils the commands for pictures of a certain size.</summary>
[Trait("level", "all")]
[SupportedOSPlatform("linux")]
public sealed class FfmpegControlTests
{
    private readonly string folder = TestEnvironment.CreateFolder("ffmpeg");

    [Fact]
    public async Task An_upload_pauses_the_archive_which_then_goes_on_where_it_was()
    {
        await using var site = await StartAsync(
            $"""
            *pad=160:90*) echo $$ >>"{folder}/archive"; until [ -e "{folder}/go" ]; do sleep 0.1; done ;;
            *pad=320:180*) cat "/proc/$(cat "{folder}/archive")/status" >"{folder}/status" ;;
            """
        );
        var archive = await TestRecording.RestoreAsync(
            site,
            await MakeAsync("old.mp4", $"{Film("160x90")} -c:v mpeg4"),
            "video/mp4"
        );
        await SendAsync(site, "POST /api/recordings/conversions");
        await Poll.UntilAsync("the archive's turn", () => Task.FromResult(File.Exists($"{folder}/archive")));

        var clip = await TestRecording.UploadAsync(site, await MakeAsync("clip.avi", Film()));

        await Poll.UntilAsync("the clip", async () => (await clip.ReadAsync())["playback.isReady"] == "true");
        Assert.Contains("(stopped)", await File.ReadAllTextAsync($"{folder}/status"));
        await File.WriteAllTextAsync($"{folder}/go", "");
        await archive.WaitForConversionAsync();
        Assert.Equal(200, await GetStatusAsync(site, $"/media/{archive.Id}/web.mp4"));
        Assert.Single(await File.ReadAllLinesAsync($"{folder}/archive"));
    }

    [Fact]
    public async Task A_good_file_is_not_called_damaged_when_ffmpeg_rejects_the_command()
    {
        await using var site = await StartAsync("""*pad=320:180*) set -- -no-such-option 1 "$@" ;;""");

        var clip = await TestRecording.UploadAsync(site, await MakeAsync("clip.avi", Film()));

        Assert.Equal(
            "Interrupted",
            await Poll.ForAsync("a fault", async () => (await clip.ReadAsync())["conversion.fault"])
        );
    }

    private async Task<OneProcessSite> StartAsync(string cases)
    {
        Require();
        foreach (var program in (string[])["ffmpeg", "ffprobe"])
        {
            var path = Path.Combine(folder, program);
            await File.WriteAllTextAsync(path, $"#!/bin/sh\ncase $* in\n{cases}\nesac\nexec {program} \"$@\"\n");
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }
        var site = CreateSite();
        site.Settings["Transcoder__Ffmpeg"] = Path.Combine(folder, "ffmpeg");
        await site.InitializeAsync();
        return site;
    }
}
