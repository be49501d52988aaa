using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed processes")]
[Trait("duration", "long")]
[Trait("level", "all")]
public sealed class DistributedKilledImportTests(TracedSite site) : KilledImportTests(site)
{
    /// <inheritdoc />
    protected override async Task CrashAsync()
    {
        await site["ingestion"].KillAsync();
        await site.ResumeAsync("ingestion");
    }
}
