using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(Former_urls_lead_to_the_article_in_one_step_through_all_its_changes))]
public sealed class DistributedRedirectTests(HostedDistributedSite site) : RedirectTests(site);
