using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
public sealed class DistributedWireOrderTests(DistributedSite site)
    : WireOrderTests(site, Path.Combine(site.GetDataFolder("ingestion"), "drop"));
