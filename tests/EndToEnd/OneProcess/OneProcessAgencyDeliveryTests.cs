using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessAgencyDeliveryTests(OneProcessSite site) : AgencyDeliveryTests(site);
