using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessSyndicationTests(OneProcessSite site)
    : SyndicationTests(site),
        IClassFixture<OneProcessSite>;
