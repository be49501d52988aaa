using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessReviewQueueTests(OneProcessSite site)
    : ReviewQueueTests(site),
        IClassFixture<OneProcessSite>;
