using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
public sealed class OneProcessMediaLibraryTests(OneProcessSite site, ITestOutputHelper output)
    : MediaLibraryTests(site, output);
