using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A routine backup reads only changes. <see cref="ContinuedRestoreTests"/> restores chains of them.</summary>
public sealed class IncrementalBackupTests
{
    private static readonly string[] GrowingParts = ["articles", "live-posts", "pictures", "killed-pictures"];

    private readonly string folder = TestEnvironment.CreateFolder("incremental-backup");

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task The_site_sends_only_changes_and_a_killed_picture_expires(string store)
    {
        await using var site = await StoreSite.StartAsync(store);
        var (planned, blog) = (await site.PublishAsync("planned"), await site.PublishAsync("blog", "Live"));
        await site.SendAsync("POST", $"/api/articles/{blog}/posts", new { body = "<p>Old post</p>" });
        var (kept, killed) = (await UploadAsync(site, 320), await UploadAsync(site, 330));
        Assert.Contains("(full)", await site.RunAsync(0, "backup", folder));
        await AgeWritesAsync(site.Site);
        Assert.Equal("", await ReadChangesAsync(site));

        // A schedule makes no version, and leaves the article's time of storing as it is.
        var plan = new { time = "2100-01-01T00:00:00Z", headline = "Tomorrow" };
        await site.SendAsync("POST", $"/api/articles/{planned}/plans", plan);
        await site.SendAsync("POST", $"/api/articles/{blog}/posts", new { body = "<p>New post</p>" });
        var added = await UploadAsync(site, 340);
        await site.SendAsync("POST", $"/api/media/{killed}/kill", new { reason = "No licence" });
        var changes = await ReadChangesAsync(site);
        Assert.All(["Tomorrow", "New post", added, killed], text => Assert.Contains(text, changes));
        Assert.All(["About blog", "Old post", kept], text => Assert.DoesNotContain(text, changes));

        Assert.Matches(
            @"\(incremental\).* articles 2,.* live-posts 2, pictures 2, killed-pictures 1",
            await site.RunAsync(0, "backup", folder, "--keep", "2")
        );
        Assert.Equal(3, ListPictures().Count);
        Assert.Contains("(incremental)", await site.RunAsync(0, "backup", folder, "--keep", "2"));
        Assert.Equal(new[] { kept, added }.Order(), ListPictures());
        await site.RunAsync(0, "backup", "verify", folder);

        Assert.Contains("(full)", await site.RunAsync(0, "backup", folder, "--full"));
        // The marks of a run whose generation is gone lie after changes that no generation has.
        File.Delete(Path.Combine(folder, "backup.json"));
        File.Delete(Directory.GetFiles(Path.Combine(folder, "generations")).Max()!);
        Assert.Contains("(full)", await site.RunAsync(0, "backup", folder));
    }

    [Fact]
    public async Task A_site_that_was_set_back_to_an_older_copy_of_its_files_is_found_out()
    {
        await using var site = await StoreSite.StartAsync("sqlite");
        var (file, copy) = (Path.Combine(site.Site.Data, "storage.db"), Path.Combine(site.Site.Folder, "copy.db"));
        await site.PublishAsync("bridge");
        await site.RunAsync(0, "backup", folder);
        await RestartAsync(() => File.Copy(file, copy));
        await site.PublishAsync("ferry");
        Assert.Contains("(incremental)", await site.RunAsync(0, "backup", folder));

        await RestartAsync(() => File.Copy(copy, file, overwrite: true));
        await site.PublishAsync("owls");
        Assert.Contains("lacks 1 article", await site.RunAsync(2, "backup", folder));

        async Task RestartAsync(Action meanwhile)
        {
            await site.Site.Server.StopAsync();
            Assert.False(File.Exists(file + "-wal"), "The site did not close its file.");
            meanwhile();
            await site.Site.RestartAsync();
        }
    }

    private List<string> ListPictures() =>
        [
            .. Directory
                .GetFiles(Path.Combine(folder, "pictures"), "*", SearchOption.AllDirectories)
                .Select(file => Path.GetFileName(file))
                .Order(),
        ];

    // The records that the next run would get.
    private async Task<string> ReadChangesAsync(StoreSite site)
    {
        var marks = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(folder, "marks.json")))!["parts"]!;
        var records = "";
        foreach (var part in GrowingParts)
        {
            var lines = (await site.GetAsync($"/api/backup/{part}?since={marks[part]!["backupMark"]}")).Split('\n', 2);
            Assert.True((bool)JsonNode.Parse(lines[0])!["isPartial"]!, part);
            records += lines[1];
        }
        return records;
    }

    private static async Task<string> UploadAsync(StoreSite site, int width)
    {
        using var picture = new ByteArrayContent(SamplePictures.Jpeg(width, 200));
        picture.Headers.ContentType = new("image/jpeg");
        return Path.GetFileName(await site.SendAsync("POST", "/api/media", picture));
    }

    // On MongoDB a backup also reads the two minutes before its mark.
    private static async Task AgeWritesAsync(OneProcessSite site)
    {
        if (!site.Settings.TryGetValue("ConnectionStrings__MongoDB", out var connection))
            return;
        foreach (var name in new[] { "articles", "livePosts", "backupJournal" })
            await SharedServers
                .OpenDatabase(connection, "storage")
                .GetCollection<BsonDocument>(name)
                .UpdateManyAsync(
                    new BsonDocument(),
                    Builders<BsonDocument>.Update.Set("written", new BsonTimestamp(1, 1))
                );
    }
}
