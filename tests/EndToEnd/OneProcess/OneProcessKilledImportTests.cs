using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
[Trait("level", "all")]
public sealed class OneProcessKilledImportTests(AllInOneProcess site) : KilledImportTests(site)
{
    /// <inheritdoc />
    protected override async Task CrashAsync()
    {
        await site.Server.KillAsync();
        await site.Server.StartAsync();
    }
}
