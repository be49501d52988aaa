using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A backup notices lost data, and a continued restore carries every removal.</summary>
public sealed class LossTests
{
    [Fact]
    public async Task A_backup_is_refused_after_the_newsroom_has_lost_its_people()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        var (site, folder) = (origin.Site, Path.Combine(origin.Site.Folder, "backup"));
        using var editor = await NewsroomClient.CreateAsync(site);
        var draft = await origin.SendAsync("POST", "/api/drafts", new { article = new { headline = "Soon gone" } });
        await origin.RunAsync(0, "backup", folder);
        // Fewer drafts are no loss.
        await origin.SendAsync("PATCH", draft, new { state = "Binned" });
        await origin.SendAsync("DELETE", draft);
        await origin.RunAsync(0, "backup", folder, "--full");
        var manifest = await File.ReadAllTextAsync(Path.Combine(folder, "backup.json"));

        await site.Server.StopAsync();
        foreach (var file in Directory.GetFiles(site.Data, "newsroom.db*"))
            File.Delete(file);
        site.Settings["Database__StartWithout"] = "newsroom";
        await site.RestartAsync();

        Assert.Contains("it has lost data", await origin.RunAsync(2, "backup", folder));
        Assert.Equal(manifest, await File.ReadAllTextAsync(Path.Combine(folder, "backup.json")));
        await origin.RunAsync(0, "restore", folder, "--continue");
        await origin.RunAsync(0, "backup", folder);
    }

    [Fact]
    [Trait("level", "all")]
    public async Task Doctor_names_an_emptied_database_beside_a_full_index()
    {
        await using var origin = await StoreSite.StartAsync("mongodb");
        var (site, id) = (origin.Site, await origin.PublishAsync("lost"));
        await site.SettleAsync();
        Assert.DoesNotContain("Search finds", (await CommandLine.RunAsync(site, "doctor")).Output);

        await SharedServers.DropDatabasesAsync(site.Settings["ConnectionStrings__MongoDB"]);
        await site.Server.StopAsync();
        await site.RestartAsync();

        await Doctor.AssertSaysAsync(site, $"storage does not have: {id}", "restore a backup");
    }

    [Fact]
    public async Task An_export_is_not_imported_into_its_own_site_but_into_another()
    {
        await using StoreSite origin = await StoreSite.StartAsync("sqlite"),
            other = await StoreSite.StartAsync("sqlite");
        var file = Path.Combine(origin.Site.Folder, "all.ndjson");
        await origin.PublishAsync("once");
        await origin.RunAsync(0, "export", file);

        string[] import = ["import", file, "--journal", file + ".journal"];
        Assert.Contains("would be doubled", await origin.RunAsync(2, import));
        Assert.Contains("1 files imported", await other.RunAsync(0, import));
    }

    [Fact]
    public async Task A_restore_brings_documents_back_and_a_continued_one_follows_kills_and_deletions()
    {
        await using StoreSite origin = await StoreSite.StartAsync("sqlite"),
            copy = await StoreSite.StartAsync("sqlite");
        var (folder, story) = (Path.Combine(origin.Site.Folder, "backup"), new TestStory(origin.Site));
        const string Upload = "POST /api/media/documents?name=agenda.pdf";
        var linked = await ApiCall.SendAsync(origin.Site, Upload, "%PDF-1.4 linked"u8.ToArray());
        var unused = await ApiCall.SendAsync(origin.Site, Upload, "%PDF-1.4 unused"u8.ToArray());
        await story.PostAsync(new { body = $"<p><a href=\"{linked["url"]}\">Agenda</a></p>" });
        await origin.Site.SettleAsync();

        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder);
        Assert.Equal("%PDF-1.4 linked", await copy.Site.Reader.GetStringAsync(linked["url"]));
        Assert.Equal("%PDF-1.4 unused", await copy.Site.Reader.GetStringAsync(unused["url"]));

        await story.SendAsync("POST /kill", new { reason = "Exempt papers" });
        await origin.SendAsync("DELETE", "/api/media/" + unused["id"]);
        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder, "--continue");
        await copy.Site.SettleAsync();
        Assert.Equal(410, await ApiCall.GetStatusAsync(copy.Site, linked["url"]!));
        Assert.Equal(404, await ApiCall.GetStatusAsync(copy.Site, unused["url"]!));
    }

    [Fact]
    public async Task A_continued_restore_takes_a_deleted_recording_and_a_killed_picture_off_the_site()
    {
        await using StoreSite origin = await StoreSite.StartAsync("sqlite"),
            copy = await StoreSite.StartAsync("sqlite");
        var folder = Path.Combine(origin.Site.Folder, "backup");
        await origin.PublishAsync("moved");
        var (recording, picture) = (
            await ApiCall.UploadRecordingAsync(origin.Site),
            await TestPicture.UploadAsync(origin.Site)
        );
        string[] paths = [recording["url"]!, $"/media/{picture.Id}/320.jpg"];
        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder);
        foreach (var path in paths)
            Assert.Equal(200, await ApiCall.GetStatusAsync(copy.Site, path));

        await origin.SendAsync("DELETE", "/api/recordings/" + recording["id"]);
        await origin.SendAsync("POST", $"/api/media/{picture.Id}/kill");
        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder, "--continue");

        Assert.Equal(
            (404, 410),
            (await ApiCall.GetStatusAsync(copy.Site, paths[0]), await ApiCall.GetStatusAsync(copy.Site, paths[1]))
        );
    }
}
