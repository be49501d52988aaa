using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
[Trait("level", "all")]
public sealed class OneProcessMetricsTests(AllInOneProcess site)
    : MetricsTests(site, new Dictionary<string, Uri> { ["all-in-one"] = site.MetricsAddress });
