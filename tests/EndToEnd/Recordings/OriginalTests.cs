using System.Text;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;
using static Broadsheet.Tests.EndToEnd.Recordings.TestFfmpeg;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>The private copy of each upload, from its arrival to its deletion.</summary>
[Trait("level", "all")]
public sealed class OriginalTests
{
    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb")]
    public async Task An_original_is_for_administrators_alone_and_leaves_with_a_kill_or_after_30_days(string store)
    {
        if (store == "mongodb")
            ServerProcess.RequireBackingServers();
        var files = await MakeFilesAsync();
        await using var started = await StoreSite.StartAsync(CreateSite(), store);
        var site = started.Site;
        var editor = await CreateKeyAsync(site, new { scopes = "read write kill".Split() });
        using var administrator = await NewsroomClient.CreateAsync(site, "administrator");
        var recordings = await UploadAsync(site, files);
        foreach (var (recording, file) in recordings.Zip(files))
        {
            Assert.Equal(file, await administrator.Http.GetByteArrayAsync($"/newsroom/media/{recording.Id}/original"));
            Assert.Equal(
                403,
                (await SendAsync(site, $"GET /api/recordings/{recording.Id}/original", null, editor)).Status
            );
        }

        var folder = Path.Combine(site.Folder, "backup");
        await started.RunAsync(0, "backup", folder);
        await using var restored = await StoreSite.StartAsync("sqlite");
        await restored.RunAsync(0, "restore", folder);
        Assert.False(HasLocation(restored.Site));
        Assert.Contains(
            "Harbour",
            (await SendAsync(restored.Site, $"GET /api/recordings/{recordings[0].Id}/subtitles/1"))["text"]
        );

        var videos = recordings.Select(one => new { address = one.Url });
        var id = await site.PostArticleAsync(new { headline = "Source", videos });
        var duplicate = await site.PostArticleAsync(new { headline = "Posted by mistake", videos });
        await site.SettleAsync();
        await started.SendAsync("POST", $"/api/articles/{duplicate}/kill", new { reason = "A duplicate" });
        await AssertOriginalsAsync(200);
        await started.SendAsync("POST", $"/api/articles/{id}/kill", new { reason = "A face can be seen" });
        await AssertOriginalsAsync(404);

        await UploadAsync(site, files);
        await started.SendAsync("POST", $"/api/recordings/{recordings[0].Id}/reconversion");
        await recordings[0].WaitForConversionAsync();
        await site.AdvanceAsync(TimeSpan.FromDays(29));
        await AssertOriginalsAsync(200);
        await site.AdvanceAsync(TimeSpan.FromDays(2));
        await AssertOriginalsAsync(404);
        Assert.Equal(410, (await SendAsync(site, $"POST /api/recordings/{recordings[0].Id}/reconversion")).Status);

        async Task AssertOriginalsAsync(int status)
        {
            await site.SettleAsync();
            foreach (var recording in recordings)
                Assert.Equal(status, (await SendAsync(site, $"GET /api/recordings/{recording.Id}/original")).Status);
            if (store == "sqlite")
                Assert.Equal(status == 200, HasLocation(site));
        }
    }

    [Fact]
    public async Task A_site_that_protects_sources_keeps_no_original_and_backs_up_no_unconverted_upload()
    {
        var files = await MakeFilesAsync();
        await using var site = CreateSite();
        site.Settings["Storage__OriginalLifetime"] = "0";
        await site.InitializeAsync();

        foreach (var recording in await UploadAsync(site, files))
            Assert.Contains(
                "Harbour",
                (await SendAsync(site, $"GET /api/recordings/{recording.Id}/subtitles/1"))["text"]
            );
        Assert.False(HasLocation(site));

        var flac = await MakeAsync("half.flac", $"-f lavfi -i anoisesrc=duration=4:seed=1 {Location}");
        var failed = (await UploadAsync(site, [flac[..(flac.Length / 3)]]))[0];
        Assert.True(HasLocation(site));
        Assert.DoesNotContain(failed.Id, await site.Operator.GetStringAsync("/api/backup/recordingOriginals"));

        var id = await site.PostArticleAsync(new { headline = "Half", audio = new[] { new { address = failed.Url } } });
        await site.WaitForPathAsync(id);
        await SendAsync(site, $"POST /api/articles/{id}/kill", new { reason = "A voice can be heard" });
        await site.SettleAsync();
        Assert.False(HasLocation(site));
    }

    [Fact]
    public async Task Uploading_a_file_again_repeats_only_a_conversion_that_accounted_for_nothing()
    {
        var files = (await MakeFilesAsync())[..1];
        await using var site = CreateSite();
        await site.InitializeAsync();
        await UploadAsync(site, files);
        var recording = (await UploadAsync(site, files))[0];
        Assert.EndsWith("video.mp4", await site.FollowAsync(recording.Url));

        await SendAsync(
            site,
            "POST /api/backup/conversions",
            new
            {
                recording.Id,
                stage = 3,
                uploadId = "old",
            }
        );
        await UploadAsync(site, files);

        Assert.EndsWith("web-1.mp4", await site.FollowAsync(recording.Url));
    }

    // One waits for its conversion, and the other is public at once.
    private static async Task<byte[][]> MakeFilesAsync()
    {
        var arguments = $"{Film()} {Cues("Harbour")} -c:s mov_text {Location} -movflags +faststart+use_metadata_tags";
        return [await MakeAsync("phone.mov", arguments), await MakeAsync("phone.mp4", arguments)];
    }

    private static async Task<TestRecording[]> UploadAsync(TestSite site, byte[][] files)
    {
        var recordings = await Task.WhenAll(files.Select(file => TestRecording.UploadAsync(site, file)));
        await recordings[0].WaitForConversionAsync();
        return recordings;
    }

    private static bool HasLocation(OneProcessSite site) =>
        Directory
            .EnumerateFiles(Path.Combine(site.Data, "recordings"), "*", SearchOption.AllDirectories)
            .Any(chunk => File.ReadAllText(chunk, Encoding.Latin1).Contains(Latitude, StringComparison.Ordinal));
}
