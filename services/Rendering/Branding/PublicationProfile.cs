using System.Collections.Concurrent;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Design;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Web;

namespace Broadsheet.Rendering.Branding;

/// <summary>Values derived from the publication's configuration, computed once.</summary>
internal sealed class PublicationProfile
{
    private static readonly ConditionalWeakTable<SiteOptions, PublicationProfile> Profiles = [];

    // Probable sections of a publication that configures none.
    private static readonly SectionOptions[] DefaultSections =
    [
        .. Taxonomy.UsualSections.Select(name => new SectionOptions { Name = name }),
    ];

    // By language. Pages ask for them hundreds of times.
    private readonly ConcurrentDictionary<string, UiStrings> strings = new();

    private readonly SiteOptions site;
    private readonly Dictionary<Logo, Logo?> mailLogos;

    // Index of a section in the configuration, by edition and slug.
    private readonly Dictionary<(string Segment, string Slug), int> configuredSections = [];
    private readonly IReadOnlyList<SectionOptions> sections;
    private readonly Dictionary<string, AuthorProfile> authors = [];

    private PublicationProfile(SiteOptions site)
    {
        this.site = site;
        Zone = site.FindZone();
        Editions =
        [
            CreateEdition("", site.Language, site.Name, site.Description),
            .. site.Editions.Select(edition =>
                CreateEdition(
                    edition.Segment,
                    edition.Language,
                    edition.Name ?? site.Name,
                    edition.Description ?? site.Description
                )
            ),
        ];
        sections = site.Sections.Count > 0 ? site.Sections : DefaultSections;
        foreach (var (index, section) in sections.Index())
        foreach (var edition in Editions)
        {
            AddSection(edition, section.Name, index);
            if (section.Names.TryGetValue(edition.Language, out var name))
                AddSection(edition, name, index);
        }
        SectionTerms = new(site, Editions);
        foreach (var (key, author) in site.GetTaxonomy().List(TermKind.Author))
            if (CreateAuthor(author) is { IsEmpty: false } profile)
                authors.Add(key, profile);
        var links = site.GetAddresses().Links;
        Pages =
        [
            .. Disk.Read("pages", site.Pages, () => HousePageReader.Read(site.Pages, Editions))
                .Select(page => page with { Body = SafeHtml.FromTrusted(links.Update(page.Body.ToString())) }),
        ];
        RootFiles =
        [
            .. RootFileReader
                .FromSettings(site)
                .UnionBy(
                    Disk.Read("root", site.RootFiles, () => RootFileReader.Read(site.RootFiles, site.Language)),
                    file => file.Path
                ),
        ];
        OutsideTags = new(site);
        Logo = ChoosePicture("logo", site.Logo, site.GetUploads().Logo);
        Pictures = site.GetDesign()
            .Pictures.ToDictionary(upload => upload.Id, upload => Logo.FromUpload("picture", upload));
        mailLogos = Editions.Select(FindLogo).OfType<Logo>().Distinct().ToDictionary(logo => logo, MailLogo.Draw);
        var ownIcon = ChoosePicture("icon", site.Icon, site.GetUploads().Icon)?.File;
        Icon = ownIcon ?? EmbeddedAssets.Icon;
        Icons = (ownIcon ?? Logo?.File) is { } picture ? DrawIcons(picture) : IconSet.Default;
        HasSignup =
            site.Newsletters.Count > 0
            || site.Notifications
            || site.HasAccounts()
            || site.HasDonations()
            || site.Channels.Count > 0;
        var rules = AccentColours.BuildCss(site) + Typefaces.BuildCss(site.Typeface);
        Style = rules is "" ? null : InlineStyle.Create(rules);
        OwnStyle = string.IsNullOrWhiteSpace(site.Css) ? null : InlineStyle.FromEditor(site.Css);
        var fonts = FontRules.BuildCss(site);
        TypeStyle = InlineStyle.Create(Typefaces.BuildCss(site.Typeface) + fonts);
    }

    /// <summary>Reads the files beside <c>publication.json</c>, and knows which have become unreadable.</summary>
    public PublicationFiles Disk { get; } = new();

    /// <summary>All editions; the first is at <c>/</c>.</summary>
    public IReadOnlyList<Edition> Editions { get; }

    /// <summary>The editors' decisions about sections.</summary>
    public SectionTerms SectionTerms { get; }

    /// <summary>The edition at <c>/</c>.</summary>
    public Edition First => Editions[0];

    /// <summary>The logo that replaces the name on the masthead, if there is one.</summary>
    public Logo? Logo { get; }

    /// <summary>The logos of editions and the pictures in the theme's settings, by id.</summary>
    public IReadOnlyDictionary<string, Logo> Pictures { get; }

    /// <summary>The edition's own logo, or else the site's.</summary>
    public Logo? FindLogo(Edition edition)
    {
        var own = site.GetDesign()
            .EditionLogos.FirstOrDefault(logo => logo.Key.Equals(edition.Language, StringComparison.OrdinalIgnoreCase));
        return Pictures.GetValueOrDefault(own.Value ?? "") ?? Logo;
    }

    /// <summary>The logo for dark backgrounds. It stands for the site's logo, not for an edition's own.</summary>
    public Logo? FindDarkLogo(Edition edition) =>
        FindLogo(edition) == Logo ? Pictures.GetValueOrDefault(site.GetDesign().DarkLogo) : null;

    public Logo? FindMailLogo(Edition edition) => FindLogo(edition) is { } logo ? mailLogos[logo] : null;

    /// <summary>Icon for the browser's tab.</summary>
    public Asset Icon { get; }

    /// <summary>The icon in other sizes and shapes; drawn from the logo if there is no icon.</summary>
    public IconSet Icons { get; }

    /// <summary>The publication's own files.</summary>
    public IReadOnlyList<Asset> Files =>
        [
            Icon,
            .. mailLogos.Values.Append(Logo).OfType<Logo>().Concat(Pictures.Values).Select(logo => logo.File),
            .. Icons.All,
            .. authors.Values.Select(author => author.Photo).OfType<Asset>(),
        ];

    /// <summary>The pages of the house of all editions.</summary>
    public IReadOnlyList<HousePage> Pages { get; }

    /// <summary>The publication's own files for the root of the site.</summary>
    public IReadOnlyList<Asset> RootFiles { get; }

    /// <summary>Verification tags and analytics.</summary>
    public OutsideTags OutsideTags { get; }

    /// <summary>The author with this name in bylines; null if the publication says nothing about them.</summary>
    public AuthorProfile? FindAuthor(string name) =>
        authors.Count == 0 ? null : authors.GetValueOrDefault(NameKey.Create(name));

    /// <summary>Time zone in which times are shown.</summary>
    public TimeZoneInfo Zone { get; }

    /// <summary>Whether its pages may have forms to sign up, or account pages.</summary>
    public bool HasSignup { get; }

    /// <summary>The rules for the publication's own colours and typeface; null if it has chosen none.</summary>
    public InlineStyle? Style { get; }

    /// <summary>The publication's own CSS. It is an element of its own, so a mistake spoils no other rule.</summary>
    public InlineStyle? OwnStyle { get; }

    /// <summary>The chosen typeface and the uploaded fonts, which overrule those of a theme.</summary>
    public InlineStyle TypeStyle { get; }

    /// <summary>The profile of these options; the same object for the same options.</summary>
    public static PublicationProfile For(SiteOptions site) =>
        Profiles.GetValue(site, static site => new PublicationProfile(site));

    /// <summary>The edition of an article, by its path.</summary>
    public Edition EditionOf(Article article) => EditionAt(SectionAddresses.EditionOf(article));

    /// <summary>The edition with this segment, else the first.</summary>
    public Edition EditionAt(string segment) => Editions.FirstOrDefault(edition => edition.Segment == segment) ?? First;

    /// <summary>Splits a decoded address without a leading slash into its edition and the rest.</summary>
    public (Edition Edition, string Inside) EditionIn(string address)
    {
        var slash = address.IndexOf('/');
        var segment = slash < 0 ? address : address.AsSpan(0, slash);
        for (var place = 1; place < Editions.Count; place++)
            if (segment.SequenceEqual(Editions[place].Segment))
                return (Editions[place], slash < 0 ? "" : address[(slash + 1)..]);
        return (First, address);
    }

    /// <summary>The section's configured name in the edition's language, else the name that its articles use.</summary>
    public string NameOf(Section section) => NameOf(section.Address, section.Name);

    /// <summary>The language of the name: its newest article's if the script fits, else its edition's.</summary>
    public string LanguageOf(Section section) =>
        TextDirection.MayBeIn(NameOf(section), section.Language)
            ? section.Language
            : EditionIn(section.Address).Edition.Language;

    /// <summary>
    /// The configured name of the section at <paramref name="address"/>, else <paramref name="fallback"/>.
    /// </summary>
    public string NameOf(string address, string fallback) =>
        FindConfigured(address) is not { } index ? SectionTerms.FindEditionName(address) ?? fallback
        : EditionIn(address).Edition is { Segment.Length: > 0 } edition
            ? sections[index].Names.GetValueOrDefault(edition.Language, fallback)
        : sections[index].Name;

    /// <summary>The CSS class for the colour of a section and its articles.</summary>
    public string ColourClassOf(string section)
    {
        var outermost = Outermost(section);
        if (FindConfigured(outermost) is { } index)
            return sections[index].Colour.Light is null
                ? PaletteClass(index)
                : "own-" + index.ToString(CultureInfo.InvariantCulture);
        // A hash, so that an unconfigured section has the same colour on every page and in every process.
        var hash = Encoding
            .UTF8.GetBytes(outermost)
            .Aggregate(2166136261u, (hash, value) => (hash ^ value) * 16777619u);
        return PaletteClass((int)(hash % AccentColours.Hues));
    }

    /// <summary>
    /// The shown sections in the editors' order, then by name; at most <paramref name="length"/>. <paramref
    /// name="found"/> begins with the section that has the newest article, so the most recent of the unconfigured ones
    /// are kept.
    /// </summary>
    public IReadOnlyList<Section> OrderSections(IReadOnlyList<Section> found, int length) =>
        [
            .. SectionTerms
                .SelectShown(found)
                .OrderBy(SectionTerms.GetRank)
                .Take(length)
                .OrderBy(SectionTerms.GetRank)
                .ThenBy(NameOf, StringComparer.InvariantCulture),
        ];

    /// <summary>Texts in the language, with times in the publication's zone; null if there are none.</summary>
    public UiStrings? FindStrings(string language)
    {
        if (strings.TryGetValue(language, out var known) && IsEditionLanguage(language))
            return known;
        var library = site.GetTexts();
        if (library.FindLanguage(TextSet.Readers, language) is not { } found)
            return null;
        // A feed's en-US must not change the dates of an English edition from page to page.
        var own = site
            .Editions.Select(edition => edition.Language)
            .Prepend(site.Language)
            .Where(tag => library.FindLanguage(TextSet.Readers, tag) == found)
            .ToList();
        var tag = own.Find(one => one.Equals(language, StringComparison.OrdinalIgnoreCase))
            ?? own.FirstOrDefault()
            ?? language;
        var catalog = site.GetReaderTexts(tag);
        return strings.GetOrAdd(catalog.Language, _ => new(catalog) { Zone = Zone });
    }

    private bool IsEditionLanguage(string language) =>
        site.Language == language || site.Editions.Exists(edition => edition.Language == language);

    /// <summary>Weight of a source, from -5 to 5.</summary>
    public int WeightOf(string source) => site.Sources.GetValueOrDefault(source);

    // A file that cannot be drawn ends the start. An upload must not, because only a running site can replace it.
    private IconSet DrawIcons(Asset picture)
    {
        try
        {
            return IconSet.For(picture);
        }
        catch (InvalidDataException exception) when (site.GetUploads() is not (null, null))
        {
            Disk.Problems.Add(exception.Message);
            return IconSet.Default;
        }
    }

    private Logo? ChoosePicture(string name, string? path, SitePicture? upload) =>
        path is { Length: > 0 } ? LoadPicture(name, path)
        : upload is null ? null
        : Logo.FromUpload(name, upload);

    private Logo LoadPicture(string name, string path) => Disk.Read(name, path, () => Logo.Load(name, path));

    private AuthorProfile CreateAuthor(Term author)
    {
        var file = "author-" + Slug.Create(author.Name);
        return new(
            author.Role is "" ? null : author.Role,
            author.Description is "" ? null : author.Description,
                // The name is ASCII, so that the URL needs no encoding.
                author.Photo
                    is { Length: > 0 } photo
                    ? Asset.Create((Ascii.IsValid(file) ? file : "author") + ".webp", "image/webp", photo)
                : author.PhotoFile is { Length: > 0 } path ? LoadPicture(file, path).File
                : null
        )
        {
            Website = author.Website,
            Links = author.Links ?? [],
        };
    }

    private Edition CreateEdition(string segment, string language, string name, string? description) =>
        new(segment, language, name, description, FindStrings(language) ?? FindStrings("en")!);

    private static string PaletteClass(int index) =>
        "hue-" + (index % AccentColours.Hues + 1).ToString(CultureInfo.InvariantCulture);

    private int? FindConfigured(string address)
    {
        var (edition, rest) = EditionIn(address);
        return configuredSections.TryGetValue((edition.Segment, rest), out var index) ? index : null;
    }

    private string Outermost(string address)
    {
        var start = EditionIn(address).Edition.Segment is { Length: > 0 } segment ? segment.Length + 1 : 0;
        return start < address.Length && address.IndexOf('/', start) is var slash and >= 0 ? address[..slash] : address;
    }

    // A section that is older than a built-in page of its name still has the plain slug.
    private void AddSection(Edition edition, string name, int index)
    {
        var slug = Slug.Create(name);
        configuredSections.TryAdd((edition.Segment, slug), index);
        configuredSections.TryAdd((edition.Segment, ReservedPaths.GetSectionSegment(slug)), index);
    }
}
