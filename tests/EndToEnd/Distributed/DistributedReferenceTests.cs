using Broadsheet.Tests.EndToEnd.Corrections;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class DistributedReferenceTests(HostedSiteWithAudience site)
    : ReferenceTests(site),
        IClassFixture<HostedSiteWithAudience>;
