using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessLiveUpdateTests(OneProcessSite site)
    : LiveUpdateTests(site),
        IClassFixture<OneProcessSite>;
