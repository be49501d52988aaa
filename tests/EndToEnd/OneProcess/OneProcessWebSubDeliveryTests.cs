using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessWebSubDeliveryTests(OneProcessSite site)
    : WebSubDeliveryTests(site),
        IClassFixture<OneProcessSite>;
