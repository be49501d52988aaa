using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

[Trait("level", "all")]
public sealed class DistributedBlockTests(HostedSiteWithAudience site)
    : BlockTests(site),
        IClassFixture<HostedSiteWithAudience>;
