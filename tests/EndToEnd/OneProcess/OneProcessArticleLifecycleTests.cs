using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticleLifecycleTests(OneProcessSite site) : ArticleLifecycleTests(site);
