using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessTermTests(OneProcessSite site) : TermTests(site), IClassFixture<OneProcessSite>;
