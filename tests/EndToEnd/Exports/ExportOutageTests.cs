using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Exports;

/// <summary>The export on MongoDB and RabbitMQ, with each service in a process of its own.</summary>
[Trait("level", "all")]
public sealed class ExportOutageTests
{
    [Fact]
    public async Task An_export_that_lacks_a_service_fails_and_leaves_nothing_that_looks_whole()
    {
        await using var site = new DistributedSite { AudienceProcesses = 1 };
        await site.InitializeAsync();
        var story = new TestStory(site);
        await story.PostAsync();
        await site.WaitForPathAsync(story.Id);
        var whole = await ExportFolder.UnpackAsync(await site.Operator.GetStreamAsync("/api/export/wxr.tar"));
        Assert.NotNull(whole.FindPost(story));
        var folder = TestEnvironment.CreateFolder("export");

        await site["audience"].KillAsync();
        var (exitCode, output) = await CommandLine.RunAsync(site, "export", "--format", "wxr", folder);

        Assert.Equal(2, exitCode);
        Assert.Contains("Audience", output);
        Assert.Empty(Directory.GetFileSystemEntries(folder));
        Assert.Contains("Audience", (await SendAsync(site, "GET /api/export/status"))["error"]);
    }
}
