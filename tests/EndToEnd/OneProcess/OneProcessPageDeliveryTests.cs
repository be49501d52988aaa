using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessPageDeliveryTests(OneProcessSite site) : PageDeliveryTests(site);
