using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessPictureDeliveryTests(OneProcessSite site, ITestOutputHelper output)
    : PictureDeliveryTests(site, output);
