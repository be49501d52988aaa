using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(A_document_is_a_download_that_leaves_with_a_kill_and_is_deleted_by_an_erasure))]
public sealed class DistributedDocumentTests(HostedDistributedSite site) : DocumentTests(site);
