using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessEditedReleaseTests(OneProcessSite site) : EditedReleaseTests(site);
