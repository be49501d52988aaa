using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessFeedPollingTests(OneProcessSite site)
    : FeedPollingTests(site),
        IClassFixture<OneProcessSite>;
