using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessLiveUpdateTests(OneProcessSite site) : LiveUpdateTests(site);
