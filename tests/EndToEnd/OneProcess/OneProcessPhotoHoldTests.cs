using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessPhotoHoldTests(OneProcessSite site) : PhotoHoldTests(site);
