using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(The_edited_text_is_the_first_version_and_the_wires_next_is_a_proposal))]
public sealed class DistributedEditedReleaseTests(HostedDistributedSite site) : EditedReleaseTests(site);
