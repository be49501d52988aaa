using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArticlePreviewTests(OneProcessSite site) : ArticlePreviewTests(site);
