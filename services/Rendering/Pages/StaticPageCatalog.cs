using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Settings;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// The published static pages: the Markdown files, then those that editors keep. Of two at a path, the file wins.
/// </summary>
internal sealed class StaticPageCatalog(
    SiteRecords records,
    PictureRules rules,
    PageEvictor evictor,
    IOptions<SiteOptions> site
) : ISiteRecordListener
{
    private volatile Listing? listing;

    /// <summary>All pages in the order of the footer. Those from records have no body here.</summary>
    public IReadOnlyList<HousePage> List() => GetListing().Pages;

    /// <summary>The page at a decoded path, with its body; null if there is none.</summary>
    /// <param name="path">The path.</param>
    /// <param name="isAlone">Whether it is the whole page. Above a list it has no lead picture and no frames.</param>
    public HousePage? Find(string path, bool isAlone)
    {
        var known = GetListing();
        if (known.ByPath.GetValueOrDefault(path) is not { Updated: not null } page)
            return known.ByPath.GetValueOrDefault(path);
        var stored = known.Records[path[1..]];
        var (body, pictures) = rules.Apply(stored.Body, stored.Pictures);
        return HousePageView.AddContent(page, stored with { Body = body, Pictures = pictures }, site.Value, isAlone);
    }

    /// <summary>The Markdown files, for Ingestion's list of all pages and for the site's export.</summary>
    public IEnumerable<StaticPageReport> ListFiles() =>
        from page in PublicationProfile.For(site.Value).Pages
        let path = Uri.UnescapeDataString(page.Path[1..])
        select new StaticPageReport
        {
            Id = path.Replace('/', '.'),
            Path = path,
            Url = page.Path,
            Title = page.Title,
            Body = page.Body.ToString(),
            Language = page.Edition.Language,
            IsFile = true,
        };

    // Every page has the footer, and the sitemaps have the tag of the feeds.
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation) =>
        changed.Any(record => record.Kind == SiteRecordKinds.Page)
            ? evictor.EvictAsync([PageTags.Navigation, PageTags.Feed], cancellation)
            : Task.CompletedTask;

    private Listing GetListing()
    {
        var (publication, stored) = (
            PublicationProfile.For(site.Value),
            records.List<StaticPage>(SiteRecordKinds.Page)
        );
        if (listing is { } known && known.Publication == publication && ReferenceEquals(known.Records, stored))
            return known;
        var published = stored
            .Where(record => !record.Value.IsDraft)
            .OrderBy(record => record.Value.Order)
            .ThenBy(record => record.Key, StringComparer.Ordinal)
            .Select(record => new HousePage(
                publication.EditionIn(record.Key).Edition,
                StaticPage.GetUrl(record.Key),
                record.Value.Title,
                SafeHtml.None
            )
            {
                Language = record.Value.Language,
                IsHidden = record.Value.IsHidden,
                Updated = record.Value.Updated,
                Stored = record.Value,
            });
        List<HousePage> pages = [.. publication.Pages.UnionBy(published, page => page.Path)];
        return listing = new(publication, stored, pages, pages.ToDictionary(page => Uri.UnescapeDataString(page.Path)));
    }

    private sealed record Listing(
        PublicationProfile Publication,
        IReadOnlyDictionary<string, StaticPage> Records,
        IReadOnlyList<HousePage> Pages,
        Dictionary<string, HousePage> ByPath
    );
}
