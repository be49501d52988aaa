using Broadsheet.Tests.EndToEnd.Corrections;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
public sealed class DistributedReferenceTests(HostedDistributedSite site) : ReferenceTests(site);
