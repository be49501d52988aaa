using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessDuplicateArticleTests(OneProcessSite site) : DuplicateArticleTests(site);
