using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessEditedReleaseTests(OneProcessSite site)
    : EditedReleaseTests(site),
        IClassFixture<OneProcessSite>;
