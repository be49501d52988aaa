using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A running site moves its pictures to a real S3 server.</summary>
[Trait("level", "all")]
public sealed class MediaMoveTests
{
    private const string Setting = "ConnectionStrings__S3";

    private StoreSite store = null!;

    private AllInOneProcess Process { get; } = new();

    // That process, and at the end the site that its backup is restored to.
    private OneProcessSite Site => store.Site;

    [Fact]
    public Task Pictures_move_from_files_to_S3_through_kills_crashes_and_outages() => MoveAsync("sqlite");

    [Fact]
    [Trait("duration", "long")]
    public Task Pictures_move_from_GridFS_to_S3_through_kills_crashes_and_outages() => MoveAsync("mongodb");

    private async Task MoveAsync(string database)
    {
        await using var s3 = await S3Server.StartAsync();

        await using var started = store = await StoreSite.StartAsync(Process, database);
        var ids = new List<string>();
        for (var number = 0; number < 12; number++)
            ids.Add(await UploadAsync(number));
        ids.Sort(StringComparer.Ordinal);
        var (killedBefore, killedDuring, crashedAt) = (ids[0], ids[1], ids[^1]);
        await store.SendAsync("POST", $"/api/media/{killedBefore}/kill");
        var kept = ids[2..];
        var masters = await ReadMastersAsync(kept);
        Assert.Contains("Set ConnectionStrings__S3", await store.RunAsync(2, "media", "move"));
        var loaded = await File.ReadAllTextAsync($"/proc/{Process.Server.Id}/maps");
        Assert.Equal((true, false), (loaded.Contains("Broadsheet.Storage.dll"), loaded.Contains("AWSSDK")));

        // A picture is killed while its master is on the way, and the site crashes while the last one is.
        var hasCrashed = false;
        await using var proxy = await s3.StartProxyAsync(async request =>
        {
            if (request.Method == "PUT" && request.Path.Value!.EndsWith("masters/" + killedDuring))
                await store.SendAsync("POST", $"/api/media/{killedDuring}/kill");
            if (request.Method != "PUT" || !request.Path.Value!.EndsWith("masters/" + crashedAt))
                return true;
            hasCrashed = true;
            await Process.Server.KillAsync();
            return false;
        });
        await RestartAsync(Connect(s3, $"http://127.0.0.1:{proxy.Port}"));
        Assert.Equal(masters, await ReadMastersAsync(kept));
        await store.RunAsync(2, "media", "move");
        Assert.True(hasCrashed, "The move ended before its last picture.");
        await RestartAsync(Connect(s3, s3.Url));
        Assert.Equal(masters, await ReadMastersAsync(kept));

        kept.Add(await AssertOutageLosesNothingAsync(s3, ids[2]));
        masters = await ReadMastersAsync(kept);
        Assert.Contains("All pictures are in S3.", await store.RunAsync(0, "media", "move"));
        Assert.Contains("Moved 0 pictures", await store.RunAsync(0, "media", "move"));
        await AssertInS3Async("site");
        var reports = (await CommandLine.RunAsync(Site, "status")).Output + await store.RunAsync(0, "config");
        Assert.Matches("media +s3://news/site/", reports);
        Assert.DoesNotContain(s3.Secret, reports + Site.Server.Output);
        var backup = Path.Combine(Site.Folder, "backup");
        await store.RunAsync(0, "backup", backup);

        await RestartAsync("");
        await WaitForProblemAsync("ConnectionStrings__S3 is not set");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetStatusAsync(kept[0]));

        await using var restored = store = await StoreSite.StartAsync("sqlite", site =>
            Task.FromResult(site.Settings[Setting] = Connect(s3, s3.Url, "restored"))
        );
        await store.RunAsync(0, "restore", backup);
        await AssertInS3Async("restored");

        async Task AssertInS3Async(string prefix)
        {
            Assert.Equal(masters, await ReadMastersAsync(kept));
            Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(kept[0]));
            var objects = (await s3.ListAsync()).Keys;
            Assert.All(kept, id => Assert.Contains($"{prefix}/masters/{id}", objects));
            Assert.Empty(Directory.GetFiles(Site.Data, "master", SearchOption.AllDirectories));
            foreach (var id in new[] { killedBefore, killedDuring })
            {
                Assert.DoesNotContain(objects, name => name.Contains(id));
                Assert.Equal(HttpStatusCode.Gone, await GetStatusAsync(id));
            }
        }
    }

    // Returns the id of a picture that was uploaded during the outage.
    private async Task<string> AssertOutageLosesNothingAsync(S3Server s3, string moved)
    {
        await s3.Process.KillAsync();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await GetStatusAsync(moved));
        var uploaded = await UploadAsync(12);
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(uploaded));
        Assert.Contains("does not answer", await store.RunAsync(2, "media", "move"));
        await WaitForProblemAsync("does not answer");
        await s3.Process.StartAsync();
        await WaitForGaugeAsync(1);
        return uploaded;
    }

    private static string Connect(S3Server s3, string endpoint, string prefix = "site") =>
        $"s3://{S3Server.KeyId}:{s3.Secret}@{S3Server.Bucket}/{prefix}?endpoint={endpoint}&region=us-east-1";

    private async Task RestartAsync(string connection)
    {
        await Process.Server.KillAsync();
        Site.Settings[Setting] = connection;
        await Site.RestartAsync();
    }

    private async Task WaitForProblemAsync(string text)
    {
        await WaitForGaugeAsync(0);
        await Poll.UntilAsync(text, async () => (await store.GetAsync("/api/status/processes")).Contains(text));
    }

    private async Task WaitForGaugeAsync(int value)
    {
        using var client = new HttpClient { BaseAddress = Process.MetricsAddress };
        await Poll.UntilAsync($"the gauge at {value}", async () =>
            System.Text.RegularExpressions.Regex.IsMatch(
                await client.GetStringAsync("/metrics"),
                $@"(?m)^broadsheet_media_store_up(\{{.*\}})? {value}\b"
            )
        );
    }

    private async Task<string> UploadAsync(int number)
    {
        using var picture = new ByteArrayContent(SamplePictures.Jpeg(200 + number, 120));
        picture.Headers.ContentType = new("image/jpeg");
        return Path.GetFileName(await store.SendAsync("POST", "/api/media", picture));
    }

    private async Task<HttpStatusCode> GetStatusAsync(string id)
    {
        using var response = await Site.Reader.GetAsync($"/media/{id}/320.webp");
        return response.StatusCode;
    }

    private Task<byte[][]> ReadMastersAsync(IEnumerable<string> ids) =>
        Task.WhenAll(ids.Select(id => Site.Operator.GetByteArrayAsync($"/api/backup/pictures/{id}")));
}
