using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessWireOrderTests(OneProcessSite site)
    : WireOrderTests(site, Path.Combine(site.Data, "drop"));
