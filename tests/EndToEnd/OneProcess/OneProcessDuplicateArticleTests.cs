using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessDuplicateArticleTests(OneProcessSite site)
    : DuplicateArticleTests(site),
        IClassFixture<OneProcessSite>;
