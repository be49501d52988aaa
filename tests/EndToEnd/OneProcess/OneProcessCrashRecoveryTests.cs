using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>One process, killed three times.</summary>
[Trait("level", "gate"), Trait("guards", "crash")]
public sealed class OneProcessCrashRecoveryTests(AllInOneProcess site, ITestOutputHelper output)
    : CrashRecoveryTests(site, output),
        IClassFixture<AllInOneProcess>
{
    /// <inheritdoc />
    protected override IReadOnlyList<(string, Func<Task>)> Crashes =>
        [.. Enumerable.Repeat<(string, Func<Task>)>(("the process is killed", async () =>
                {
                    await site.Server.KillAsync();
                    await site.Server.StartAsync();
                }), 3)];
}
