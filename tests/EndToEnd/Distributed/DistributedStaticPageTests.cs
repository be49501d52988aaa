using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(A_page_is_public_only_while_it_is_published))]
public sealed class DistributedStaticPageTests(HostedDistributedSite site) : StaticPageTests(site);
