using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>Commands on a site with several processes of a service.</summary>
[Trait("duration", "long")]
[Trait("level", "all")]
public sealed class ProcessListTests
{
    [Fact]
    public async Task Status_has_a_line_for_each_process_and_a_rebuild_waits_for_each()
    {
        await using var site = new DistributedSite { IsBalanced = true };
        await site.InitializeAsync();
        await ScaleAndWaitForLinesAsync(site, 2);
        var (exitCode, said) = await CommandLine.RunAsync(site, "rebuild", "search", "--json");
        Assert.True(exitCode == 0, said);
        Assert.Equal(2, said.Split("\"isDone\": true").Length - 1);
        await ScaleAndWaitForLinesAsync(site, 1);
    }

    private static async Task ScaleAndWaitForLinesAsync(DistributedSite site, int count)
    {
        await Task.WhenAll(site.ScaleAsync("gateway", count), site.ScaleAsync("search", count));
        await site.ExpectAsync($"{count} of gateway and Search in the status", async () =>
        {
            var lines = (await CommandLine.RunAsync(site, "status")).Output.Split('\n');
            return (Count("gateway"), Count("search"), Count("ingestion")) == (count, count, 1);

            int Count(string name) =>
                lines.Count(line => line.StartsWith($"{name, -12}ready", StringComparison.Ordinal));
        });
    }
}
