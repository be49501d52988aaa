using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("whole machine")]
[Trait("duration", "long")]
[Trait("level", "all")]
public sealed class DistributedRollingRestartTests(ITestOutputHelper output)
    : RollingRestartTests(output, pagesPerSecond: 500, articlesPerSecond: 20)
{
    /// <inheritdoc />
    protected override async Task<TestSite> StartSiteAsync()
    {
        var site = new DistributedSite { IsBalanced = true };
        await site.InitializeAsync();
        return site;
    }
}
