using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

public sealed class OneProcessBlockTests(OneProcessSite site) : BlockTests(site), IClassFixture<OneProcessSite>;
