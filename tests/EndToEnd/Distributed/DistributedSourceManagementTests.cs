using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(A_source_can_be_paused_and_resumed_and_is_paused_when_it_is_gone))]
public sealed class DistributedSourceManagementTests(HostedDistributedSite site) : SourceManagementTests(site);
