using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using MongoDB.Bson;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Stores that earlier versions have written, in <c>tests/EndToEnd/EarlierVersions</c>, are still read.
/// </summary>
[Trait("level", "all")]
public sealed class EarlierVersionTests
{
    private const string BridgeId = "5sbkqjuxovc3lxvt";
    private const string FerryId = "wbid3qusitwqn62n";
    private const string OwlsId = "abb7x64zdwien5ev";
    private const string PictureId = "f5452a8026a3edfbb56eef559bfb712b";

    private static readonly string Folder = Path.Combine(TestEnvironment.Root, "tests/EndToEnd/EarlierVersions");

    [Theory]
    [InlineData("before-0.1-sqlite.tar.gz")]
    public async Task A_data_folder_of_an_earlier_version_is_read(string archive)
    {
        var folder = TestEnvironment.CreateFolder("earlier-data-folder");
        var data = Directory.CreateDirectory(Path.Combine(folder, "data")).FullName;
        await using (
            var file = new GZipStream(File.OpenRead(Path.Combine(Folder, archive)), CompressionMode.Decompress)
        )
            await TarFile.ExtractToDirectoryAsync(file, data, overwriteFiles: false);
        await AssertContentAsync(folder, []);
    }

    [Theory]
    [InlineData("before-0.1-mongodb.ndjson")]
    public async Task MongoDB_databases_of_an_earlier_version_are_read(string dump)
    {
        var folder = TestEnvironment.CreateFolder("earlier-databases");
        var address = SharedServers.CreateMongoConnection();
        foreach (var line in await File.ReadAllLinesAsync(Path.Combine(Folder, dump)))
        {
            var entry = BsonDocument.Parse(line);
            await SharedServers
                .OpenDatabase(address, entry["database"].AsString["broadsheet-".Length..])
                .GetCollection<BsonDocument>(entry["collection"].AsString)
                .InsertOneAsync(entry["document"].AsBsonDocument);
        }
        await AssertContentAsync(folder, new() { ["ConnectionStrings__MongoDB"] = address });
    }

    private static async Task AssertContentAsync(string folder, Dictionary<string, string> settings)
    {
        const string Key = "key-of-the-present-version-0123456789";
        var port = LoopbackPorts.Reserve();
        settings["Data"] = Path.Combine(folder, "data");
        settings["Site__Address"] = $"http://127.0.0.1:{port}";
        settings["Ingestion__ApiKey"] = Key;
        await using var server = ServerProcess.CreateProgram("deploy/AllInOne", port, folder, settings, "--no-samples");
        await server.StartAsync();
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false })
        {
            BaseAddress = new Uri($"http://127.0.0.1:{port}"),
        };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Key);

        await Poll.UntilAsync("both articles in the index", async () =>
            (await GetJsonAsync("/api/search?q="))["total"]!.GetValue<int>() == 2
        );
        Assert.Contains("Owls return to the tower", await client.GetStringAsync("/"));
        var page = await client.GetStringAsync($"/news/local/2026/05/03/bridge-open-again-{BridgeId}");
        Assert.Contains("The old bridge over the Selm is open again.", page);
        Assert.Contains(PictureId, page);
        using (var picture = await client.GetAsync($"/media/{PictureId}/320.jpg"))
            Assert.Equal(HttpStatusCode.OK, picture.StatusCode);
        using (var withdrawn = await client.GetAsync($"/articles/{FerryId}"))
            Assert.Equal(HttpStatusCode.Gone, withdrawn.StatusCode);
        Assert.Equal(2, (await GetJsonAsync($"/api/articles/{BridgeId}"))["version"]!.GetValue<int>());
        Assert.Contains("The Gazette", await client.GetStringAsync("/api/sources"));

        // And written: the pinned article gets its next version.
        using (var unpinned = await client.DeleteAsync($"/api/articles/{OwlsId}/pin"))
            Assert.True(unpinned.IsSuccessStatusCode);
        await Poll.UntilAsync("the withdrawal of an old article", async () =>
        {
            using var answer = await client.DeleteAsync($"/api/articles/{OwlsId}");
            Assert.True(answer.IsSuccessStatusCode);
            return (await GetJsonAsync("/api/search?q="))["total"]!.GetValue<int>() == 1;
        });

        async Task<JsonNode> GetJsonAsync(string path) => JsonNode.Parse(await client.GetStringAsync(path))!;
    }
}
