using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessOnBehalfTests(OneProcessSite site) : OnBehalfTests(site), IClassFixture<OneProcessSite>;
