using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(The_same_item_from_two_feeds_is_one_page_with_two_sources))]
public sealed class DistributedDuplicateArticleTests(HostedDistributedSite site) : DuplicateArticleTests(site);
