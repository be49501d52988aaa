using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessBadInputTests(OneProcessSite site) : BadInputTests(site), IClassFixture<OneProcessSite>;
