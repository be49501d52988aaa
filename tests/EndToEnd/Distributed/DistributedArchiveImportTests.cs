using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
public sealed class DistributedArchiveImportTests(DistributedSite site) : ArchiveImportTests(site)
{
    /// <inheritdoc />
    protected override async Task CrashAsync()
    {
        await site["ingestion"].KillAsync();
        await site["ingestion"].StartAsync();
    }
}
