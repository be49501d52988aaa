using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticleTimingTests(OneProcessSite site)
    : ArticleTimingTests(site),
        IClassFixture<OneProcessSite>;
