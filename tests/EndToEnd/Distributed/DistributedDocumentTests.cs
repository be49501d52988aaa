using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
public sealed class DistributedDocumentTests(HostedDistributedSite site) : DocumentTests(site);
