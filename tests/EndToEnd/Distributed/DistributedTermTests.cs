using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(A_merged_section_lists_both_sets_of_articles_and_cannot_be_merged_back))]
public sealed class DistributedTermTests(HostedDistributedSite site) : TermTests(site);
