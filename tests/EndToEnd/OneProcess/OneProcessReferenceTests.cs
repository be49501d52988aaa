using Broadsheet.Tests.EndToEnd.Corrections;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessReferenceTests(OneProcessSite site) : ReferenceTests(site), IClassFixture<OneProcessSite>;
