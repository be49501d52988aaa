using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessPageDeliveryTests(OneProcessSite site)
    : PageDeliveryTests(site),
        IClassFixture<OneProcessSite>;
