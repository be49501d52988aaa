using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessSourceManagementTests(OneProcessSite site)
    : SourceManagementTests(site),
        IClassFixture<OneProcessSite>;
