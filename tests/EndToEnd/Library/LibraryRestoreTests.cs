using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Library;

/// <summary>The media library through an upgrade, a rebuild and a restore.</summary>
public sealed class LibraryRestoreTests
{
    [Fact]
    public Task Older_pictures_are_found_and_an_ended_right_survives_a_rebuild_and_a_restore() => RunAsync("sqlite");

    [Fact]
    [Trait("duration", "long")]
    public Task The_library_is_restored_into_MongoDB() => RunAsync("mongodb");

    private static async Task RunAsync(string targetStore)
    {
        await using var source = await StoreSite.StartAsync("sqlite");
        var (used, unused) = (await TestPicture.UploadAsync(source.Site), await TestPicture.UploadAsync(source.Site));
        var path = await used.PublishAsync();

        // The data of a release without a library.
        await source.Site.Server.StopAsync();
        await using (var database = new SqliteConnection($"Data Source={source.Site.Data}/ingestion.db;Pooling=false"))
        {
            await database.OpenAsync();
            await using var drop = database.CreateCommand();
            drop.CommandText = "DROP TABLE mediaEntries; DROP TABLE mediaBackfills";
            await drop.ExecuteNonQueryAsync();
        }
        await source.Site.RestartAsync();
        // The backfill of the catalogue does not report whether it is idle.
        await Poll.UntilAsync("both pictures", async () => (await used.SearchAsync("")).Count == 2);
        Assert.Equal([used.Id], await used.SearchAsync("q=lead+" + used.Word));
        Assert.Equal(200, (await unused.SendAsync("GET")).Status);

        await used.SendAsync("PATCH", new { rightsEnd = "2020-01-01T00:00:00Z", focus = new { x = 0.1, y = 0.2 } });
        await source.RunAsync(0, "rebuild", "pages");
        await AssertOffAsync(source.Site, used.Id, path);
        var backup = Path.Combine(source.Site.Folder, "backup");
        await source.RunAsync(0, "backup", backup);

        await using var target = await StoreSite.StartAsync(targetStore);
        await target.RunAsync(0, "restore", backup);
        await target.Site.WaitForPathAsync(used.Story.Id);
        await AssertOffAsync(target.Site, used.Id, path);
        Assert.Contains(used.Id, await target.GetAsync("/api/media?kind=picture&filter=rights-ended&q=" + used.Word));
        Assert.Contains(used.Story.Id, await target.GetAsync($"/api/media/{used.Id}/uses"));
        await target.SendAsync("PATCH", "/api/media/" + used.Id, new { rightsEnd = "2999-01-01T00:00:00Z" });
        await target.Site.ExpectAsync("the picture's return", async () =>
            (await target.Site.GetTextAsync(path)).Contains("-16x9-10x20.jpg", StringComparison.Ordinal)
        );
    }

    private static async Task AssertOffAsync(TestSite site, string id, string path)
    {
        Assert.DoesNotContain(id, await site.Reader.GetStringAsync(path));
        using var rendition = await site.Reader.GetAsync($"/media/{id}/320.jpg");
        Assert.Equal(410, (int)rendition.StatusCode);
    }
}
