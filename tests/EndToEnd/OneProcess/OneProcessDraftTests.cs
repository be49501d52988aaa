using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessDraftTests(OneProcessSite site) : DraftTests(site), IClassFixture<OneProcessSite>;
