using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessLiveBlogTests(OneProcessSite site) : LiveBlogTests(site), IClassFixture<OneProcessSite>;
