using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(Agency_articles_corrections_and_kills_reach_the_site))]
public sealed class DistributedAgencyDeliveryTests(HostedDistributedSite site) : AgencyDeliveryTests(site);
