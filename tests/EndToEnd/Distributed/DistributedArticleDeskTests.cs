using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(Of_two_changes_to_one_version_the_second_is_refused))]
public sealed class DistributedArticleDeskTests(HostedDistributedSite site) : ArticleDeskTests(site);
