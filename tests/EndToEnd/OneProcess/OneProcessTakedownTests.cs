using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessTakedownTests(OneProcessSite site) : TakedownTests(site), IClassFixture<OneProcessSite>;
