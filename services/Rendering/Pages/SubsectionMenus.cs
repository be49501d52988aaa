using Broadsheet.Hosting.Jobs;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Themes;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>Keeps the subsections of the menu's sections in memory, so that a nested menu costs no query.</summary>
internal sealed class SubsectionMenus(
    IReadModel model,
    ThemeCatalog themes,
    PageEvictor evictor,
    IOptions<SiteOptions> site
)
{
    private volatile ILookup<string, Section> byParent = Array.Empty<Section>().ToLookup(section => section.Address);
    private volatile bool isUsed;
    private HashSet<string>? announced;

    public static JobSchedule Schedule { get; } =
        new("subsection-menus", TimeSpan.FromSeconds(10)) { IsMonitor = true, IsPolling = true };

    public IReadOnlyList<Section> List(string parent)
    {
        isUsed = true;
        return [.. byParent[parent]];
    }

    /// <summary>Reads them at the start, and again only for a theme that shows subsections.</summary>
    public async Task RefreshAsync(CancellationToken cancellation)
    {
        if (announced is not null && !isUsed && !themes.Active.MayNestMenus)
            return;
        const int Take = PageContextBuilder.OutermostSections;
        var publication = PublicationProfile.For(site.Value);
        var found = new List<Section>();
        foreach (var edition in publication.Editions)
        {
            var outermost = await model.ListSubsectionsAsync(edition.Root, Take, cancellation);
            foreach (var parent in publication.OrderSections(outermost, PageContextBuilder.MostInMenu))
                found.AddRange(await model.ListSubsectionsAsync(parent.Address, Take, cancellation));
        }
        byParent = found.ToLookup(section => SectionAddresses.ParentOf(section.Address));
        var links = found.Select(section => $"{section.Address} {section.Name}").ToHashSet();
        if (isUsed && !links.SetEquals(announced ?? []))
            await evictor.EvictAsync([PageTags.Navigation], cancellation);
        announced = links;
    }
}
