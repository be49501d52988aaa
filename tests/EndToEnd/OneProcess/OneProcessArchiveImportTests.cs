using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessArchiveImportTests(OneProcessSite site) : ArchiveImportTests(site);
