using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticleDeskTests(OneProcessSite site)
    : ArticleDeskTests(site),
        IClassFixture<OneProcessSite>;
