using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticleWriteTests(OneProcessSite site)
    : ArticleWriteTests(site),
        IClassFixture<OneProcessSite>;
