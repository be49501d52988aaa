using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessFeedPollingTests(OneProcessSite site) : FeedPollingTests(site);
