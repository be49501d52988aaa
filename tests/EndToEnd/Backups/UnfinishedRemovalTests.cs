using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>Kills and erasures during an outage of a real S3 server.</summary>
[Trait("level", "all")]
public sealed class UnfinishedRemovalTests
{
    [Fact]
    public async Task A_picture_kill_and_an_erasure_finish_by_themselves_when_S3_is_back()
    {
        await using var s3 = await S3Server.StartAsync();
        await using var store = await StoreSite.StartAsync("sqlite", site =>
            Task.FromResult(
                site.Settings["ConnectionStrings__S3"] =
                    $"s3://{S3Server.KeyId}:{s3.Secret}@{S3Server.Bucket}/site?endpoint={s3.Url}&region=us-east-1"
            )
        );
        var site = store.Site;
        var (killed, erased) = (await TestPicture.UploadAsync(site), await TestPicture.UploadAsync(site));
        var kept = await TestPicture.UploadAsync(site);
        await erased.PublishAsync();
        await erased.Story.SendAsync("POST /kill");
        await site.SettleAsync();
        var kill = $"/api/media/{killed.Id}/kill";

        await s3.Process.KillAsync();
        foreach (var line in new[] { "POST " + kill, "GET " + kill, $"POST /api/articles/{erased.Story.Id}/erase" })
        {
            var reply = await ApiCall.SendAsync(site, line);
            Assert.True(reply.Status == 503 && reply.Text.Contains("repeats it every minute"), reply.Text);
        }
        await Doctor.AssertSaysAsync(site, "kill is not finished", "bucket");
        using var failed = await site.Reader.GetAsync($"/media/{kept.Id}/320.jpg");
        Assert.Contains("Please try again later", await failed.Content.ReadAsStringAsync());

        await s3.Process.StartAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));

        var names = (await s3.ListAsync()).Keys;
        Assert.Contains($"site/masters/{kept.Id}", names);
        Assert.DoesNotContain(names, name => name.Contains(killed.Id) || name.Contains(erased.Id));
        Assert.Equal(200, (await ApiCall.SendAsync(site, "GET " + kill)).Status);
        Assert.Empty(await erased.SearchAsync("q=" + erased.Id));
        var log = await ApiCall.SendAsync(site, "GET /api/audit");
        Assert.Equal(
            ["article.erased", "media.killed"],
            new[] { log["entries.0.action"], log["entries.1.action"] }.Order()
        );
        await Poll.UntilAsync("the end of the warning", async () =>
            !(await site.Reader.GetStringAsync("/health/ready")).Contains("not finished")
        );
    }
}
