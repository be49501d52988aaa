using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A store that is gone or damaged is never taken for an empty one, and the runbook brings it back.</summary>
public sealed class LostStoreTests
{
    private static readonly TimeSpan NextCheck = TimeSpan.FromDays(2);

    [Fact]
    public async Task Each_missing_store_stops_the_start_until_it_is_put_back()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        var site = origin.Site;
        await site.Server.StopAsync();
        foreach (
            var name in new[] { "ingestion.db", "storage.db", "newsroom.db", "audience.db", "media", "recordings" }
        )
        {
            var path = Path.Combine(site.Data, name);
            Directory.Move(path, path + ".away");
            // A process, because a failed start leaves its lock to the end of the process.
            await using var attempt = new AllInOneProcess();
            attempt.Settings["Data"] = site.Data;
            attempt.Settings["Database__StartWithout"] = name == "media" ? "audience" : "media";

            await Assert.ThrowsAsync<InvalidOperationException>(attempt.RestartAsync);

            Assert.Contains($"{path} is missing", attempt.Server.Output);
            Assert.Contains($"Database__StartWithout={name.Split('.')[0]} ", attempt.Server.Output);
            Assert.False(Path.Exists(path));
            Directory.Move(path + ".away", path);
        }
        Directory.Delete(Path.Combine(site.Data, "search"), recursive: true);
        Array.ForEach(Directory.GetFiles(site.Data, "rendering*"), File.Delete);
        await site.RestartAsync();
    }

    [Fact, Trait("level", "all")]
    public async Task A_dropped_MongoDB_database_is_reported_and_stops_the_start_until_it_is_given_up()
    {
        await using var origin = await StoreSite.StartAsync("mongodb");
        var site = origin.Site;
        var url = MongoUrl.Create(site.Settings["ConnectionStrings__MongoDB"]);
        await site.ExpectAsync("MongoDB's disk", async () =>
            (await ReadDoctorAsync(site)).Contains($"{url.DatabaseName}-storage ")
        );

        await new MongoClient(url).DropDatabaseAsync($"{url.DatabaseName}-audience");
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));
        await Doctor.AssertSaysAsync(site, "MongoDB has lost the data of audience", GetRunbook(site));
        await site.Server.StopAsync();
        await using var attempt = new AllInOneProcess();
        attempt.Settings["ConnectionStrings__MongoDB"] = site.Settings["ConnectionStrings__MongoDB"];
        // If MongoDB is slow to answer, the process starts and then stops.
        await Record.ExceptionAsync(attempt.RestartAsync);
        await Poll.UntilAsync("the end of the process", () => Task.FromResult(!attempt.Server.IsRunning));
        Assert.Contains("Database__StartWithout=audience ", attempt.Server.Output);

        site.Settings["Database__StartWithout"] = "audience";
        await site.RestartAsync();
        site.Settings.Remove("Database__StartWithout");
        await site.RestartAsync();
        Assert.DoesNotContain("has lost", await ReadDoctorAsync(site));
    }

    [Fact]
    public async Task Damage_that_no_request_meets_reaches_the_doctor_and_a_restore_repairs_it()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        var site = origin.Site;
        var folder = Path.Combine(site.Folder, "backup");
        var id = await origin.PublishAsync("kept");
        await origin.RunAsync(0, "backup", folder);
        await site.AdvanceAsync(NextCheck);
        Assert.DoesNotContain("damaged", await ReadDoctorAsync(site));
        await site.Server.StopAsync();
        var path = Path.Combine(site.Data, "storage.db");
        PadAndDamage(path);

        await site.RestartAsync();
        await site.AdvanceAsync(NextCheck);
        await Doctor.AssertSaysAsync(site, "storage.db is damaged", GetRunbook(site));

        await site.Server.StopAsync();
        File.Delete(path);
        site.Settings["Database__StartWithout"] = "storage";
        await site.RestartAsync();
        await origin.RunAsync(0, "restore", folder, "--only", "storage");
        Assert.Contains("About kept", await origin.GetAsync($"/api/articles/{id}"));
    }

    [Fact]
    public async Task Restoring_one_lost_database_takes_back_no_change_in_another()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        var site = origin.Site;
        var folder = Path.Combine(site.Folder, "backup");
        await origin.PublishAsync("kept");
        var key = await ApiCall.SendAsync(
            site,
            "POST /api/keys",
            new { label = "Leaked", scopes = "read write kill operate".Split() }
        );
        var draft = await ApiCall.SendAsync(site, "POST /api/drafts", new { article = new { headline = "Later" } });
        await origin.RunAsync(0, "backup", folder);
        await origin.SendAsync("DELETE", $"/api/keys/{key["id"]}");

        await site.Server.StopAsync();
        Array.ForEach(Directory.GetFiles(site.Data, "newsroom.db*"), File.Delete);
        site.Settings["Database__StartWithout"] = "newsroom";
        await site.RestartAsync();
        Assert.Contains("--only takes", await origin.RunAsync(2, "restore", folder, "--only", "drafts"));
        await origin.RunAsync(0, "restore", folder, "--only", "newsroom");

        Assert.Contains("Later", await origin.GetAsync($"/api/drafts/{draft["id"]}"));
        Assert.DoesNotContain("Leaked", await origin.GetAsync("/api/keys"));
    }

    [Fact]
    public async Task Partners_get_the_kills_of_articles_whose_later_versions_were_lost()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        var site = origin.Site;
        await using var partner = await WebhookReceiver.AddAsync(site);
        var folder = Path.Combine(site.Folder, "backup");
        var saved = await origin.PublishAsync("saved");
        await origin.RunAsync(0, "backup", folder);
        string[] ids = [saved, await origin.PublishAsync("later")];
        foreach (var id in ids)
            await origin.SendAsync("PATCH", $"/api/articles/{id}", new { headline = "Lost" });
        await site.SettleAsync();

        await site.Server.StopAsync();
        Array.ForEach(Directory.GetFiles(site.Data, "storage.db*"), File.Delete);
        site.Settings["Database__StartWithout"] = "storage";
        await site.RestartAsync();
        await origin.RunAsync(0, "restore", folder, "--only", "storage");
        await origin.PublishAsync("later");
        await site.SettleAsync();
        site.Settings.Remove("Database__StartWithout");
        await site.RestartAsync();
        foreach (var id in ids)
            await origin.SendAsync("POST", $"/api/articles/{id}/kill");

        await site.ExpectAsync("both kills", () =>
            Task.FromResult(ids.All(id => partner.List(id) is [.., (> 2, "article.killed")]))
        );
        using var editor = await NewsroomClient.CreateAsync(site);
        Assert.Contains("<h2>Version 1</h2>", await editor.GetPageAsync($"/newsroom/articles/{saved}/diff"));
    }

    [Fact]
    public Task Lost_files_are_found_kept_by_backups_and_restored() => LoseMediaAsync("sqlite");

    [Fact, Trait("level", "all")]
    public Task Lost_media_in_MongoDB_are_found_kept_by_backups_and_restored() => LoseMediaAsync("mongodb");

    private static async Task LoseMediaAsync(string store)
    {
        await using var origin = await StoreSite.StartAsync(store);
        var site = origin.Site;
        var folder = Path.Combine(site.Folder, "backup");
        string[] backup = ["backup", folder, "--full", "--keep", "1"];
        var shown = await PublishPictureAsync(site);
        var withdrawn = await PublishPictureAsync(site);
        var killed = await PublishPictureAsync(site);
        var erased = await PublishPictureAsync(site);
        var deleted = await TestPicture.UploadAsync(site);
        var drafted = await TestPicture.UploadAsync(site);
        var pictures = new[] { drafted.Id, killed.Id }.Select(mediaId => new { mediaId });
        var draft = await ApiCall.SendAsync(
            site,
            "POST /api/drafts",
            new { article = new { headline = "Later", pictures } }
        );
        var recording = await ApiCall.UploadRecordingAsync(site);
        await origin.RunAsync(0, backup);
        await origin.SendAsync("PATCH", $"/api/articles/{withdrawn.Story.Id}", new { status = "Withdrawn" });
        await origin.SendAsync("POST", $"/api/media/{killed.Id}/kill");
        await origin.SendAsync("DELETE", $"/api/media/{deleted.Id}");
        await origin.SendAsync("POST", $"/api/articles/{erased.Story.Id}/kill");
        await origin.SendAsync("POST", $"/api/articles/{erased.Story.Id}/erase");
        await site.AdvanceAsync(NextCheck);
        Assert.DoesNotContain("are missing", await ReadDoctorAsync(site));
        Assert.DoesNotContain("has lost", await origin.RunAsync(0, backup));

        await DestroyAsync(site, "media", "masters.files");
        Assert.Contains("has lost 3 pictures", await origin.RunAsync(0, backup));
        await origin.RunAsync(0, backup);
        var files = Directory.GetFiles(Path.Combine(folder, "pictures"), "*", SearchOption.AllDirectories);
        Assert.Equal(new[] { shown.Id, withdrawn.Id, drafted.Id }.Order(), files.Select(Path.GetFileName).Order());

        await DestroyAsync(site, "recordings", "recordingChunks");
        await site.AdvanceAsync(NextCheck);
        await Doctor.AssertSaysAsync(site, "are missing: 3", GetRunbook(site));
        TestEnvironment.MarkDamaged(site.Folder);
        await origin.RunAsync(2, backup);

        await origin.SendAsync("PUT", $"/api/drafts/{draft["id"]}/article", new { headline = "Rewritten" });
        await origin.RunAsync(0, "restore", folder, "--only", "media,recordings");
        Assert.Contains("Rewritten", await origin.GetAsync($"/api/drafts/{draft["id"]}"));
        Assert.Equal(410, await killed.GetStatusAsync());
        Assert.Equal(200, await shown.GetStatusAsync());
        Assert.Equal(200, await ApiCall.GetStatusAsync(site, recording["url"]!));
        await site.AdvanceAsync(NextCheck);
        Assert.DoesNotContain("are missing", await ReadDoctorAsync(site));
    }

    private static async Task DestroyAsync(OneProcessSite site, string folder, string collection)
    {
        await site.Server.StopAsync();
        if (site.Settings.TryGetValue("ConnectionStrings__MongoDB", out var connection))
        {
            var url = MongoUrl.Create(connection);
            await new MongoClient(url).GetDatabase($"{url.DatabaseName}-storage").DropCollectionAsync(collection);
        }
        else
            Directory.Delete(Path.Combine(site.Data, folder), recursive: true);
        site.Settings["Database__StartWithout"] = folder;
        await site.RestartAsync();
    }

    private static async Task<TestPicture> PublishPictureAsync(TestSite site)
    {
        var picture = await TestPicture.UploadAsync(site);
        await picture.PublishAsync();
        return picture;
    }

    // Processes report every ten seconds.
    private static async Task<string> ReadDoctorAsync(TestSite site)
    {
        await site.AdvanceAsync(TimeSpan.FromSeconds(11));
        return (await CommandLine.RunAsync(site, "doctor")).Output;
    }

    // The start checks files of up to 100 MB.
    private static void PadAndDamage(string path)
    {
        const int PageBytes = 4096;
        long page;
        using (var connection = new SqliteConnection($"Data Source={path};Pooling=false"))
        {
            connection.Open();
            using var command = connection.CreateCommand();
            command.CommandText =
                "CREATE TABLE unread (text); SELECT rootpage FROM sqlite_schema WHERE name = 'unread'";
            page = (long)command.ExecuteScalar()!;
        }
        using var file = File.OpenHandle(path, access: FileAccess.Write);
        RandomAccess.Write(file, new byte[PageBytes], (page - 1) * PageBytes);
        RandomAccess.SetLength(file, 30_000 * PageBytes);
    }

    private static string GetRunbook(TestSite site) => $"{site.Address}newsroom/help/runbooks/lost-data";
}
