using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticlePreviewTests(OneProcessSite site)
    : ArticlePreviewTests(site),
        IClassFixture<OneProcessSite>;
