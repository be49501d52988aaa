using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(A_disabled_mirror_stops_serving_and_leaves_pages_until_it_is_enabled))]
public sealed class DistributedMirrorSiteTests(HostedDistributedSite site) : MirrorSiteTests(site);
