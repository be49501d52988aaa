using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessSubscriberTests(OneProcessSite site)
    : SubscriberTests(site),
        IClassFixture<OneProcessSite>;
