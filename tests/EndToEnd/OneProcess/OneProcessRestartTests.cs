using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
[Trait("level", "all")]
public sealed class OneProcessRestartTests(AllInOneProcess site, ITestOutputHelper output) : RestartTests(site, output)
{
    /// <inheritdoc />
    protected override async Task RestartAsync()
    {
        await site.Server.StopAsync();
        await site.Server.StartAsync();
    }

    /// <inheritdoc />
    protected override async Task DeleteDerivedDataAsync()
    {
        await site.Server.StopAsync();
        Directory.Delete(Path.Combine(site.Data, "search"), recursive: true);
        foreach (var file in Directory.GetFiles(site.Data, "rendering*.db*"))
            File.Delete(file);
        site.Server.Launch();
    }
}
