using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed processes")]
[Trait("level", "all")]
public sealed class DistributedMetricsTests(TracedSite site) : MetricsTests(site, site.MetricsAddresses);
