using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(An_editor_who_keeps_a_dropped_embargo_is_not_asked_again_until_the_source_names_another))]
public sealed class DistributedOmittedEmbargoTests(HostedDistributedSite site) : OmittedEmbargoTests(site);
