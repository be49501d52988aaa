using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Bson;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>The data and the backups of 0.1 in <c>tests/EndToEnd/EarlierVersions</c> open whole.</summary>
public sealed class EarlierReleaseTests
{
    private const string BridgeId = "5sbkqjuxovc3lxvt";
    private const string FerryId = "wbid3qusitwqn62n";
    private const string PrizeId = "ak3wp6lq67znsc52";
    private const string StormId = "gwfebkpr46jdrlcu";
    private const string MarketId = "rpf7rue3l6k4uoip";
    private const string PictureId = "76cd25100706fb7e8a5615f1a29d647c";

    private static readonly string Folder = Path.Combine(TestEnvironment.Root, "tests/EndToEnd/EarlierVersions");

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task The_data_opens_whole_and_its_backup_folder_takes_the_next_generation(string store)
    {
        await using var site = await StoreSite.StartAsync(
            store,
            store == "sqlite" ? empty => ExtractAsync("0.1-sqlite", empty.Data) : LoadDumpAsync
        );
        await AssertWholeAsync(site);

        var backup = Path.Combine(site.Site.Folder, "backup");
        await ExtractAsync($"0.1-{store}-backup", backup);
        await using var copy = await StoreSite.StartAsync("sqlite");
        await copy.RunAsync(0, "restore", backup);
        await site.SendAsync("POST", $"/api/articles/{FerryId}/revive");
        // Otherwise the backup may have only the accepted order, which the copy sends at its next sweep.
        await site.Site.ExpectValueAsync("the revived original", () => site.Site.GetArticlePageAsync(FerryId));
        await site.SendAsync("DELETE", $"/api/keys/{(await FindKeyAsync(site))!["id"]}");
        await site.RunAsync(0, "backup", backup);
        Assert.Contains("2 generations", await site.RunAsync(0, "backup", "verify", backup));
        BackupSafetyTests.AssertOwnerOnly(backup);
        await copy.RunAsync(0, "restore", backup, "--continue");
        Assert.Null(await FindKeyAsync(copy));
        await copy.Site.ExpectValueAsync("the revived article", () => copy.Site.GetArticlePageAsync(FerryId));
    }

    [Theory, Trait("level", "quick"), Trait("guards", "restore")]
    [InlineData("sqlite", "sqlite")]
    [InlineData("sqlite", "mongodb", Traits = ["level", "all"])]
    [InlineData("mongodb", "sqlite", Traits = ["level", "all"])]
    public async Task A_backup_of_format_1_verifies_and_restores_whole(string from, string to)
    {
        await using var site = await StoreSite.StartAsync(to);
        var backup = Path.Combine(site.Site.Folder, "backup");
        await ExtractAsync($"0.1-{from}-backup", backup);
        await site.RunAsync(0, "backup", "verify", backup);
        await site.RunAsync(0, "restore", backup);
        await site.RunAsync(0, "restore", backup, "--continue");
        await AssertWholeAsync(site);
    }

    private static async Task AssertWholeAsync(StoreSite site)
    {
        await site.Site.ExpectAsync("three articles in search and the live post", async () =>
            (int)(await site.Site.SearchAsync("q="))["total"]! == 3
            && (await site.Site.GetArticlePageAsync(StormId))?.Contains("Trams run", StringComparison.Ordinal) == true
        );
        Assert.DoesNotContain("The dam has broken", await site.Site.GetArticlePageAsync(StormId));
        var bridge = await site.Site.GetArticlePageAsync(BridgeId);
        foreach (var text in new[] { "closed for two weeks", "An earlier version said one week.", PictureId })
            Assert.Contains(text, bridge);
        Assert.Contains("Fish market to open", await site.Site.GetArticlePageAsync(MarketId));
        (string Path, string Text)[] records =
        [
            ($"articles/{BridgeId}/versions", "The city corrected itself"),
            ($"articles/{BridgeId}/versions/1", "\"Bridge closed for a week\""),
            ($"articles/{BridgeId}/plans", "2099-05-17T06:00"),
            ($"articles/{MarketId}/proposals", "Tuesday"),
            ($"articles/{FerryId}/versions", "Letter of 3 May"),
            ($"articles/{PrizeId}", "2099-01-01T00:00"),
            ("webhooks", "Archive"),
            ("sources", "The Gazette"),
        ];
        foreach (var (path, text) in records)
            Assert.Contains(text, await site.GetAsync("/api/" + path));
        Assert.Equal("""["read"]""", (await FindKeyAsync(site))!["scopes"]!.ToJsonString());
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync($"/media/{PictureId}/320.jpg"));
        Assert.Equal(HttpStatusCode.UnavailableForLegalReasons, await GetStatusAsync($"/articles/{FerryId}"));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync($"/articles/{PrizeId}"));

        async Task<HttpStatusCode> GetStatusAsync(string path)
        {
            using var response = await site.Site.Reader.GetAsync(path);
            return response.StatusCode;
        }
    }

    private static async Task<JsonNode?> FindKeyAsync(StoreSite site) =>
        JsonNode
            .Parse(await site.GetAsync("/api/keys"))!
            .AsArray()
            .SingleOrDefault(key => (string?)key!["label"] == "Reader");

    private static async Task ExtractAsync(string name, string target)
    {
        await using var file = new GZipStream(
            File.OpenRead(Path.Combine(Folder, name + ".tar.gz")),
            CompressionMode.Decompress
        );
        await TarFile.ExtractToDirectoryAsync(file, Directory.CreateDirectory(target).FullName, overwriteFiles: false);
    }

    private static async Task LoadDumpAsync(OneProcessSite site)
    {
        var connection = site.Settings["ConnectionStrings__MongoDB"];
        foreach (var entry in File.ReadLines(Path.Combine(Folder, "0.1-mongodb.ndjson")).Select(BsonDocument.Parse))
            await SharedServers
                .OpenDatabase(connection, entry["database"].AsString["broadsheet-".Length..])
                .GetCollection<BsonDocument>(entry["collection"].AsString)
                .InsertOneAsync(entry["document"].AsBsonDocument);
    }
}
