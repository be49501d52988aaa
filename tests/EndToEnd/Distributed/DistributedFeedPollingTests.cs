using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(An_edited_feed_item_creates_exactly_one_new_version))]
public sealed class DistributedFeedPollingTests(HostedDistributedSite site) : FeedPollingTests(site);
