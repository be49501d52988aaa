using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed processes")]
[Trait("level", "all")]
public sealed class DistributedPageDeliveryTests(TracedSite site) : PageDeliveryTests(site);
