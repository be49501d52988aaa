using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessWebSubDeliveryTests(OneProcessSite site) : WebSubDeliveryTests(site);
