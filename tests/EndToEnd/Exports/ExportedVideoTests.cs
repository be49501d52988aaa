using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Recordings;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Exports;

/// <summary>The export of a video that the real ffmpeg converts.</summary>
[Trait("level", "all")]
public sealed class ExportedVideoTests
{
    [Fact]
    public async Task A_video_is_reported_with_its_articles_until_it_is_converted_and_then_has_its_poster()
    {
        var file = await TestFfmpeg.MakeAsync("quay.avi", TestFfmpeg.Film() + " -c:v rawvideo");
        await using var site = TestFfmpeg.CreateSite();
        // With too little room, the conversion waits for its next attempt.
        site.Settings["Transcoder__ScratchMegabytes"] = "1";
        await site.InitializeAsync();
        var upload = await SendAsync(site, "POST /api/recordings?name=quay.avi", file);
        Assert.True(upload.Status == 201, upload.Text);
        var clip = new TestRecording(site, upload["id"]!, upload["url"]!);
        TestStory[] stories = [new(site), new(site)];
        foreach (var story in stories)
            await story.PostAsync(new { videos = new[] { new { address = clip.Url, mediaId = clip.Id } } });

        var report = (await ExportFolder.DownloadAsync(site)).Read("report.md");

        Assert.All(stories, story => Assert.Matches($"{story.Marker}.*quay.avi.*after its conversion", report));

        site.Settings.Remove("Transcoder__ScratchMegabytes");
        await site.RestartAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(10));
        await clip.WaitForConversionAsync();
        var export = await ExportFolder.DownloadAsync(site);

        var player = Regex.Match(export.FindPost(stories[1])!.Value, "src=\"([^\"]+)\" poster=\"([^\"]+)");
        var poster = player.Groups[2].Value;
        Assert.Contains(poster, export.Items.Elements(ExportFolder.Wp + "attachment_url").Select(url => url.Value));
        Assert.Equal(200, await GetStatusAsync(site, poster));
        using var picture = NetVips.Image.NewFromFile(export.Root + new Uri(poster).AbsolutePath);
        Assert.Equal(320, picture.Width);
        Assert.EndsWith(".mp4", await FollowAfterImportAsync(export, new Uri(player.Groups[1].Value).AbsolutePath));
    }

    [Fact]
    public async Task The_earlier_URLs_of_a_converted_video_lead_to_the_exported_file()
    {
        var file = await TestFfmpeg.MakeAsync("index-last.mp4", TestFfmpeg.Film());
        await using var site = TestFfmpeg.CreateSite();
        await site.InitializeAsync();
        var clip = await TestRecording.UploadAsync(site, file);
        await clip.WaitForConversionAsync();
        var saved = await SendAsync(
            site,
            "POST /api/site/redirects",
            new { from = "/uploads/quay.mp4", to = clip.Url }
        );
        Assert.True(saved.Status < 300, saved.Text);

        var export = await ExportFolder.DownloadAsync(site);

        var exported = $"/media/{clip.Id}/web.mp4";
        Assert.True(File.Exists(export.Root + exported));
        Assert.Contains($"\"{clip.Url}\",{exported},", export.Read("old-urls.csv"));
        Assert.Contains($"\"/uploads/quay.mp4\",{exported},", export.Read("old-urls.csv"));
    }

    private static async Task<string?> FollowAfterImportAsync(ExportFolder export, string path)
    {
        await using var target = new OneProcessSite();
        await target.InitializeAsync();
        var imported = await CommandLine.RunAsync(target, "import", export.Parts[0], "--media", export.Root);
        Assert.True(imported.ExitCode == 0, imported.Output);
        await target.SettleAsync();
        return await target.FollowAsync(path);
    }
}
