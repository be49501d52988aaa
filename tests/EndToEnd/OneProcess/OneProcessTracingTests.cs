using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
[Trait("level", "all")]
public sealed class OneProcessTracingTests(AllInOneProcess site)
    : TracingTests(site, site.Traces, "broadsheet-all-in-one");
