using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Evicts all pages when a process stops whose address is not the site's. In a rolling restart it goes on rendering
/// pages with the former address after the move has evicted them. Other processes stop without an eviction, because a
/// CDN needs its pages most while Rendering is down.
/// </summary>
internal sealed class FormerAddressEviction(IOptions<SiteOptions> site, PageEvictor evictor)
    : Job(new("former-address-pages", TimeSpan.FromDays(1)))
{
    public override Task RunAsync(CancellationToken stopping) => Task.CompletedTask;

    public override Task ReleaseAsync(CancellationToken cancellation) =>
        site.Value.GetAddresses().IsOriginal
            ? Task.CompletedTask
            : evictor.EvictAsync([PageTags.Site, PageTags.Home], cancellation);
}
