using System.Collections.ObjectModel;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Themes;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Sponsors;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Layout;

/// <summary>Data that all pages of an edition share: the publication, the edition and its navigation.</summary>
/// <param name="Site">The publication as configured.</param>
/// <param name="Navigation">The edition's outermost sections, in the order of the navigation.</param>
internal sealed record PageContext(SiteOptions Site, IReadOnlyList<Section> Navigation)
{
    private static readonly SiteRecords NoRecords = new();

    /// <summary>Sections of the menu: all outermost ones that are shown, in the same order.</summary>
    public IReadOnlyList<Section> AllSections { get; init; } = Navigation;

    /// <summary>All outermost sections with articles, also hidden and unlisted ones.</summary>
    public IReadOnlyList<Section> KnownSections { get; init; } = Navigation;

    /// <summary>Lists the sections directly below one of the menu, hidden ones too, without a query.</summary>
    public Func<string, IReadOnlyList<Section>> ListSubsections { get; init; } = _ => [];

    /// <summary>Values derived from the configuration.</summary>
    public PublicationProfile Publication { get; } = PublicationProfile.For(Site);

    /// <summary>The site records, from which a feature reads its own settings.</summary>
    public SiteRecords Records { get; init; } = NoRecords;

    /// <summary>The legal pages of the edition.</summary>
    public LegalPages Legal => LegalPages.Resolve(Records, Edition.Language);

    /// <summary>The theme that writes the page.</summary>
    public Theme Theme { get; init; } = Theme.BuiltIn;

    /// <summary>The theme's colour scheme, or the light one if the owner has switched its dark mode off.</summary>
    public ColourScheme ColourScheme =>
        Theme.Version.Manifest.ColourScheme switch
        {
            ColourScheme.Auto when FindThemeSetting("allow_dark_mode") == "false" => ColourScheme.Light,
            var declared => declared,
        };

    /// <summary>The edition that the page belongs to.</summary>
    public Edition Edition { get; init; } = PublicationProfile.For(Site).First;

    /// <summary>The published static pages of all editions, in the order of the footer.</summary>
    public IReadOnlyList<HousePage> Pages { get; init; } = PublicationProfile.For(Site).Pages;

    /// <summary>The time at which the page is rendered; decides whether ages are shown.</summary>
    public DateTimeOffset Now { get; init; }

    /// <summary>Whether the page shows an unpublished text, which must not be indexed, shared or saved.</summary>
    public bool IsPreview { get; init; }

    /// <summary>
    /// Whether the page links the <see cref="Stylesheet"/>. Otherwise it contains it, as the offline page and the pages
    /// of an outage must.
    /// </summary>
    public bool LinksStylesheet { get; init; }

    /// <summary>Whether the page is one reader's own, and its URL may have a secret.</summary>
    public bool IsPrivate { get; init; }

    /// <summary>Breaking news, which stands above every page; null if there is none.</summary>
    public Article? Breaking { get; init; }

    /// <summary>The sponsor in the slot of this page; null if it has none.</summary>
    public Sponsor? Sponsor { get; init; }

    /// <summary>The most read articles of the edition, if the page lists them.</summary>
    public IReadOnlyList<Article> MostRead { get; init; } = [];

    /// <summary>The last update of running live blogs by their ids, if the page changes with their posts.</summary>
    public IReadOnlyDictionary<string, LiveBlogUpdate> LiveUpdates { get; init; } =
        ReadOnlyDictionary<string, LiveBlogUpdate>.Empty;

    /// <summary>The tags of other services; null on pages of which those must learn nothing.</summary>
    public OutsideTags? OutsideTags => IsPreview || IsPrivate ? null : Publication.OutsideTags;

    /// <summary>Texts in the edition's language.</summary>
    public UiStrings Strings => Edition.Strings;

    /// <summary>
    /// Mirrors that a reader can try if this address is blocked: absolute addresses without a trailing slash.
    /// </summary>
    public IReadOnlyList<string> OtherAddresses { get; init; } = [];

    /// <summary>The origin of the mirror for which an article is rendered; null on the main host.</summary>
    public string? Mirror { get; init; }

    /// <summary>
    /// The link to a built-in page. A section of the same name may own the plain URL, so the link then has an
    /// underscore, which no slug has.
    /// </summary>
    public string GetPath(string page)
    {
        var address = SectionAddresses.ForPath(Edition.Segment, page);
        return Edition.PathPrefix + (KnownSections.Any(section => section.Address == address) ? "/_" : "/") + page;
    }

    /// <summary>The value of a setting of the theme; null if the theme has no such setting.</summary>
    public string? FindThemeSetting(string key)
    {
        var manifest = Theme.Version.Manifest;
        var stored = Theme.TrialSettings ?? Site.GetDesign().ThemeSettings.GetValueOrDefault(manifest.Name);
        return manifest.Settings.GetValueOrDefault(key)?.Choose(stored?.GetValueOrDefault(key));
    }

    /// <summary>Texts in the language, with times in the publication's zone; null if there are none.</summary>
    public UiStrings? FindStrings(string language) => Publication.FindStrings(language);
}
