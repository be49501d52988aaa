using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class OneProcessSocialPostTests(OneProcessSite site)
    : SocialPostTests(site),
        IClassFixture<OneProcessSite>;
