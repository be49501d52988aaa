using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessAgencyDeliveryTests(OneProcessSite site)
    : AgencyDeliveryTests(site),
        IClassFixture<OneProcessSite>;
