using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed processes")]
[Trait("level", "all")]
public sealed class DistributedPlannedChangeTests(TracedSite site, ITestOutputHelper output)
    : PlannedChangeTests(site, output)
{
    protected override Task KillAsync() => site["storage"].KillAsync();

    protected override Task StartAsync() => site.ResumeAsync("storage");
}
