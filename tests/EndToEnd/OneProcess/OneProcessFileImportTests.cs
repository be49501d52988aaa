using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
[Trait("level", "all")]
public sealed class OneProcessFileImportTests(AllInOneProcess site) : FileImportTests(site)
{
    /// <inheritdoc />
    protected override string DropFolder => Path.Combine(site.Data, "drop");

    /// <inheritdoc />
    protected override async Task CrashAsync()
    {
        await site.Server.KillAsync();
        await site.Server.StartAsync();
    }
}
