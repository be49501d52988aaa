using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticleLifecycleTests(OneProcessSite site)
    : ArticleLifecycleTests(site),
        IClassFixture<OneProcessSite>;
