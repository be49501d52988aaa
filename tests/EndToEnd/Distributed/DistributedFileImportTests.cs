using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed processes")]
[Trait("level", "all")]
public sealed class DistributedFileImportTests(TracedSite site) : FileImportTests(site)
{
    /// <inheritdoc />
    protected override string DropFolder => Path.Combine(site.GetDataFolder("ingestion"), "drop");

    /// <inheritdoc />
    protected override async Task CrashAsync()
    {
        await site["ingestion"].KillAsync();
        await site.ResumeAsync("ingestion");
    }
}
