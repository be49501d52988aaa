using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(A_release_from_review_first_shows_the_instructions_of_a_linked_photo))]
public sealed class DistributedPhotoHoldTests(HostedDistributedSite site) : PhotoHoldTests(site);
