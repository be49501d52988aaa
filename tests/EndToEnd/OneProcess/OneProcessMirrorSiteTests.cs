using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessMirrorSiteTests(OneProcessSite site)
    : MirrorSiteTests(site),
        IClassFixture<OneProcessSite>;
