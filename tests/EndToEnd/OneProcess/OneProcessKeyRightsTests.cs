using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessKeyRightsTests(OneProcessSite site) : KeyRightsTests(site), IClassFixture<OneProcessSite>;
