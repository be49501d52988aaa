using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArchiveImportTests(OneProcessSite site)
    : ArchiveImportTests(site),
        IClassFixture<OneProcessSite>;
