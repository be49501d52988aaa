using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// Evicts all pages when the site's settings, pictures, sections or authors change. Every process does so once it has
/// the change, so no page of a slower process stays in a cache.
/// </summary>
internal sealed partial class SiteChangeListener(
    IOptions<SiteOptions> site,
    PageEvictor evictor,
    ILogger<SiteChangeListener> logger
) : ISiteRecordListener
{
    /// <inheritdoc />
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        if (
            !changed.Any(record =>
                record.Kind
                    is SiteRecordKinds.Settings
                        or SiteRecordKinds.Address
                        or SiteRecordKinds.ModuleSettings
                        or SiteRecordKinds.Section
                        or SiteRecordKinds.Author
                        or SiteRecordKinds.Language
            )
        )
            return Task.CompletedTask;
        // Built before the eviction, so that the readers who follow it do not each build it.
        foreach (var problem in PublicationProfile.For(site.Value).Disk.Problems)
            Log.Unreadable(logger, problem);
        // At a CDN, the tag of the home page stands for those that did not fit into a page's header.
        return evictor.EvictAsync([PageTags.Site, PageTags.Home], cancellation);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not use a file of the publication: {Problem}")]
        public static partial void Unreadable(ILogger logger, string problem);
    }
}
