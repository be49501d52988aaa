using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

[Trait("level", "all")]
public sealed class DistributedBlockTests(HostedDistributedSite site)
    : BlockTests(site),
        IClassFixture<HostedDistributedSite>;
