using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed processes")]
[Trait("level", "all")]
public sealed class DistributedTracingTests(TracedSite site)
    : TracingTests(
        site,
        site.Traces,
        "broadsheet-gateway",
        "broadsheet-ingestion",
        "broadsheet-storage",
        "broadsheet-search",
        "broadsheet-rendering"
    );
