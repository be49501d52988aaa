using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticleListTests(OneProcessSite site)
    : ArticleListTests(site),
        IClassFixture<OneProcessSite>;
