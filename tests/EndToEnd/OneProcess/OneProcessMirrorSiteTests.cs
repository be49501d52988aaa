using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessMirrorSiteTests(OneProcessSite site) : MirrorSiteTests(site);
