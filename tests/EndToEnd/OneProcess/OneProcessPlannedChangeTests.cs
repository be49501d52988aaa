using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
[Trait("level", "all")]
public sealed class OneProcessPlannedChangeTests(AllInOneProcess site, ITestOutputHelper output)
    : PlannedChangeTests(site, output)
{
    protected override Task KillAsync() => site.Server.KillAsync();

    protected override Task StartAsync() => site.Server.StartAsync();
}
