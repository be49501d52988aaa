using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(
    nameof(A_doubtful_item_is_stored_whole_and_unseen_until_it_is_released),
    nameof(The_queue_is_paged_without_gaps_among_items_of_one_moment)
)]
public sealed class DistributedReviewQueueTests(HostedDistributedSite site) : ReviewQueueTests(site);
