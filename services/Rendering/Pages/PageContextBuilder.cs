using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Themes;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>Builds the data that all pages of an edition share: navigation, breaking news, mirrors.</summary>
internal sealed class PageContextBuilder(
    IReadModel model,
    MirrorAddresses mirrors,
    StaticPageCatalog staticPages,
    ThemeCatalog themes,
    SubsectionMenus menus,
    SiteRecords records,
    OtherBuilds otherBuilds,
    IOptions<SiteOptions> site,
    IOptions<RenderingOptions> options,
    TimeProvider time
)
{
    /// <summary>
    /// Sections that are read for the navigation. More than it can hold, so that the configured ones are among them.
    /// </summary>
    public const int OutermostSections = 200;

    // The menu is part of every page, and so must stay small.
    public const int MostInMenu = 60;

    private readonly ConcurrentDictionary<string, IReadOnlyList<Section>> lastSections = new(StringComparer.Ordinal);

    /// <summary>The theme of unsaved options: see <see cref="SettingsPreviewer"/>.</summary>
    public Theme? PreviewTheme { get; set; }

    /// <summary>Whether the options are unsaved ones.</summary>
    public bool IsPreview => PreviewTheme is not null;

    public Theme Theme => PreviewTheme ?? themes.Active;

    private PublicationProfile Publication => PublicationProfile.For(site.Value);

    /// <summary>The data that all pages of an edition share.</summary>
    public async Task<PageContext> BuildAsync(Edition edition, CancellationToken cancellation)
    {
        var (sections, breaking) = (
            model.ListNavigationAsync(edition.Root, OutermostSections, cancellation),
            model.ListArticlesAsync(
                ListNames.Breaking(edition.Segment),
                0,
                BreakingView.Candidates,
                bodies: false,
                cancellation
            )
        );
        return Build(edition, await sections, await breaking);
    }

    /// <summary>
    /// The same without the read model: with the sections of the edition's last page, and without breaking news, which
    /// may have been killed since.
    /// </summary>
    public PageContext BuildFromMemory(Edition edition) =>
        Build(edition, lastSections.GetValueOrDefault(edition.Root, []), []);

    /// <summary>The same from data that was read already.</summary>
    public PageContext Build(Edition edition, IReadOnlyList<Section> outermost, IReadOnlyList<Article> breaking)
    {
        lastSections[edition.Root] = outermost;
        return new(site.Value, OrderNavigation(outermost))
        {
            Edition = edition,
            Records = records,
            Theme = Theme,
            IsPreview = IsPreview,
            LinksStylesheet = !otherBuilds.MayBeRunning,
            AllSections = Publication.OrderSections(outermost, MostInMenu),
            Pages = staticPages.List(),
            KnownSections = outermost,
            ListSubsections = menus.List,
            OtherAddresses = mirrors.Addresses,
            Now = time.GetUtcNow(),
            Breaking = BreakingView.Choose(breaking, time.GetUtcNow()),
        };
    }

    /// <summary>The sections of the navigation in their order.</summary>
    public IReadOnlyList<Section> OrderNavigation(IReadOnlyList<Section> outermost) =>
        Publication.OrderSections(outermost, options.Value.NavigationLength);
}
