using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed")]
[Trait("level", "all")]
[LongExcept(nameof(A_chosen_slug_stays_until_it_is_cleared_and_old_URLs_redirect))]
public sealed class DistributedArticlePreviewTests(HostedDistributedSite site) : ArticlePreviewTests(site);
