using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("whole machine")]
[Trait("duration", "long")]
[Trait("level", "all")]
public sealed class DistributedRollingRestartTests(ITestOutputHelper output)
    : RollingRestartTests(output, pagesPerSecond: 50 * Cores, articlesPerSecond: Cores)
{
    // The site, its servers and the load share the machine, and a starting process takes a core of its own.
    private static readonly int Cores = Math.Min(Environment.ProcessorCount, 20);

    /// <inheritdoc />
    protected override async Task<TestSite> StartSiteAsync()
    {
        var site = new DistributedSite { IsBalanced = true };
        await site.InitializeAsync();
        return site;
    }
}
