using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(An_article_is_in_every_feed_and_sitemap_until_it_is_withdrawn))]
public sealed class DistributedSyndicationTests(HostedDistributedSite site) : SyndicationTests(site);
