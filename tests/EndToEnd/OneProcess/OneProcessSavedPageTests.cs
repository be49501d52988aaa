using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessSavedPageTests(OneProcessSite site, ITestOutputHelper output)
    : SavedPageTests(site, output);
