using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Addresses;
using Broadsheet.Site.Design;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Site;

/// <summary>
/// Settings of the publication, section <c>Site</c>. They can also stand in the publication's file
/// (<see cref="PublicationFile"/>).
/// </summary>
public sealed partial class SiteOptions : IValidatableObject
{
    private Taxonomy? taxonomy;
    private AddressRecord? addressRecord;
    private SiteAddresses? addresses;

    /// <summary>Name of the publication, as on the masthead.</summary>
    [Required]
    public string Name { get; set; } = "Broadsheet";

    /// <summary>Main URL: scheme and host. Feeds and canonical links begin with it.</summary>
    [Required, Url]
    public string Address
    {
        get => field ?? $"http://localhost:{LocalPort}";
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>Whether this is a copy, such as a staging site, which must send nothing.</summary>
    public bool IsCopy { get; set; }

    /// <summary>Confirms a move in advance. It counts only while it is the same URL as <c>Address</c>.</summary>
    public string? MovedTo { get; set; }

    /// <summary>Former URLs of the site that its data does not remember, or that you have had it forget.</summary>
    public IList<string> FormerAddresses { get; } = [];

    /// <summary>
    /// URL of the newsroom and the operators' pages, if they have a host name of their own: scheme and host. Scripts of
    /// other sites are allowed on readers' pages only then.
    /// </summary>
    public string? NewsroomAddress
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>
    /// Port of this machine at which readers reach the site. Used until <see cref="Address"/> is set.
    /// </summary>
    [Range(1, 65_535)]
    public int LocalPort { get; set; } = 8080;

    /// <summary>Alternate URLs of the site, each with scheme and host. Empty entries are ignored.</summary>
    public IList<string> Mirrors { get; } = [];

    /// <summary>One sentence about the publication, for search engines, feeds and the page footer.</summary>
    public string? Description { get; set; }

    /// <summary>Language of the first edition, the one at <c>/</c>, as a BCP 47 tag.</summary>
    [Required]
    public string Language { get; set; } = "en";

    /// <summary>
    /// Time zone of printed times and of the dates in URLs, as an IANA name such as <c>Europe/Paris</c>. In the
    /// browser, a script converts times to the reader's own zone.
    /// </summary>
    [Required]
    public string TimeZone
    {
        get;
        set => field = TimeZoneIds.Find(value) ?? value;
    } = "UTC";

    /// <summary>
    /// SVG, PNG or WebP file that replaces the name on the masthead. A relative path starts at the folder of the
    /// publication's file.
    /// </summary>
    public string? Logo { get; set; }

    /// <summary>SVG or PNG file for the browser's tab.</summary>
    public string? Icon { get; set; }

    /// <summary>Copyright notice in the page footer.</summary>
    public string? Rights { get; set; }

    /// <summary>Plain text in the page footer, such as a postal address. Line breaks are kept.</summary>
    public string? Footer { get; set; }

    /// <summary>
    /// Type preset: <c>classic</c>, <c>traditional</c>, <c>literary</c>, <c>modern</c> or <c>humanist</c>.
    /// </summary>
    public string Typeface { get; set; } = Typefaces.Default;

    /// <summary>CSS rules that follow the site's own on every page.</summary>
    public string? Css { get; set; }

    /// <summary>The theme: <c>broadsheet</c>, <c>channel</c>, <c>journal</c>, or the id of an uploaded one.</summary>
    public string Theme
    {
        get => field ?? "broadsheet";
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>Main colour of the pages.</summary>
    public ColourOptions Colour { get; set; } = new();

    /// <summary>
    /// Top-level sections in the order of the navigation. If there are any, the navigation shows no others.
    /// </summary>
    public List<SectionOptions> Sections { get; set; } = [];

    /// <summary>Whether articles without a section go to their edition's word for News.</summary>
    public bool TranslateDefaultSection { get; set; }

    /// <summary>Editions in other languages, each below its own path, such as <c>/fa</c>.</summary>
    public List<EditionOptions> Editions { get; set; } = [];

    /// <summary>Live channels, each with <c>Id</c>, <c>Name</c> and <c>Streams</c>.</summary>
    public List<ChannelOptions> Channels { get; set; } = [];

    /// <summary>
    /// Weight of each source on the home page, by the source's name: from -5 to 5, 0 by default. One point moves an
    /// article up as far as being six hours newer.
    /// </summary>
    public Dictionary<string, int> Sources { get; set; } = [];

    /// <summary>
    /// Whether crawlers that collect texts to train language models may read the site. <c>false</c> asks the known ones
    /// in <c>robots.txt</c> to stay away.
    /// </summary>
    public bool AiTraining { get; set; } = true;

    /// <summary>
    /// Folder with the static pages as Markdown files; by default <c>pages</c> beside the publication's file.
    /// </summary>
    public string? Pages { get; set; }

    /// <summary>
    /// Folder with files for the root of the site, such as <c>ads.txt</c>; by default <c>root</c> beside the
    /// publication's file.
    /// </summary>
    public string? RootFiles { get; set; }

    /// <summary>Authors with their roles and photographs, for bylines and authors' pages.</summary>
    public List<AuthorOptions> Authors { get; set; } = [];

    /// <summary>Links in the footer of every page, such as a newsletter; none by default.</summary>
    public List<LinkOptions> Links { get; set; } = [];

    /// <summary>Links in the navigation, after the sections; none by default.</summary>
    public List<LinkOptions> Menu { get; set; } = [];

    /// <summary>
    /// The publication's own interface text for readers, by language and key: <c>es:latest</c>. It may add a language.
    /// </summary>
    public Dictionary<string, Dictionary<string, string>> InterfaceText { get; set; } = [];

    /// <summary>The text of <c>/ads.txt</c>, which names the sellers of the site's advertising.</summary>
    public string? AdsTxt { get; set; }

    /// <summary>The <c>meta</c> tags by which other services verify the owner. They stand on home pages.</summary>
    public string? Verification { get; set; }

    /// <summary>Small text files at the root of the site, each with <c>Name</c> and <c>Content</c>.</summary>
    public List<RootFileOptions> Files { get; set; } = [];

    /// <summary>Further hosts whose frames readers can load in articles and pages.</summary>
    public List<string> EmbedHosts { get; set; } = [];

    /// <summary>
    /// The <c>script</c> elements of an analytics service. They are used only with a <c>NewsroomAddress</c>.
    /// </summary>
    public string? Analytics { get; set; }

    /// <summary>Further hosts that those scripts may call, such as <c>*.example.org</c>.</summary>
    public List<string> AnalyticsHosts { get; set; } = [];

    /// <summary>
    /// The newsletters to which readers can subscribe, each with <c>Id</c> and <c>Name</c>. They need Audience.
    /// </summary>
    public List<NewsletterOptions> Newsletters { get; set; } = [];

    /// <summary>Whether readers can ask for notifications in their browsers. They need Audience.</summary>
    public bool Notifications { get; set; }

    /// <summary>Whether readers can sign in although the site has no tiers. It needs Audience.</summary>
    public bool Accounts { get; set; }

    /// <summary>The kinds of membership, each with <c>Id</c> and <c>Name</c>. They need Audience.</summary>
    public List<TierOptions> Tiers { get; set; } = [];

    /// <summary>The currency in which readers can donate, such as <c>EUR</c>. It needs Audience and Stripe.</summary>
    public string? DonationCurrency { get; set; }

    /// <summary>Whether the checkout of a membership takes Stripe's promotion codes.</summary>
    public bool PromotionCodes { get; set; } = true;

    /// <summary>Stripe's automatic tax on memberships: <c>None</c>, <c>Inclusive</c> or <c>Exclusive</c>.</summary>
    public TaxMode Tax { get; set; }

    internal (SitePicture? Logo, SitePicture? Icon) Uploads { get; set; }

    internal SiteDesign Design { get; set; } = new();

    internal IReadOnlyList<string> FormerNames { get; set; } = [];

    internal void UseAddressRecord(SiteRecords records)
    {
        addressRecord = records.Find<AddressRecord>(SiteRecordKinds.Address, AddressRecord.Key);
        addresses = null;
    }

    /// <summary>The site's role and its former addresses.</summary>
    public SiteAddresses GetAddresses() => addresses ??= new(addressRecord, this);

    /// <summary>Whether readers can sign in.</summary>
    public bool HasAccounts() => Accounts || Tiers.Count > 0;

    /// <summary>Whether readers are asked for donations.</summary>
    public bool HasDonations() => !string.IsNullOrEmpty(DonationCurrency);

    /// <summary>The tier with an id; null if there is none.</summary>
    public TierOptions? FindTier(string? id) => Tiers.Find(tier => tier.Id == id);

    /// <summary>Whether a source is the publication itself, under its name or one that editors replaced.</summary>
    public bool IsOwnName(string? source) => source == Name || FormerNames.Contains(source);

    /// <summary>The logo and icon that were uploaded, in place of <see cref="Logo"/> and <see cref="Icon"/>.</summary>
    public (SitePicture? Logo, SitePicture? Icon) GetUploads() => Uploads;

    /// <summary>Fonts, editions' logos and the settings of themes.</summary>
    public SiteDesign GetDesign() => Design;

    /// <summary>Other options with these settings, for a preview.</summary>
    public SiteOptions CopyWith(StoredSettings settings, FixedSettings fixedSettings)
    {
        var copy = (SiteOptions)MemberwiseClone();
        settings.ApplyTo(copy, fixedSettings);
        return copy;
    }

    /// <summary>Whether a text has the form of a BCP 47 tag.</summary>
    public static bool IsLanguageTag(string text) => Tag().IsMatch(text);

    /// <summary>The zone of <see cref="TimeZone"/>; UTC if the system does not know it.</summary>
    public TimeZoneInfo FindZone() =>
        TimeZoneInfo.TryFindSystemTimeZoneById(TimeZone, out var zone) ? zone : TimeZoneInfo.Utc;

    /// <summary>The sections, topics and authors, with the editors' latest changes.</summary>
    public Taxonomy GetTaxonomy() =>
        taxonomy ?? new(this, _ => System.Collections.ObjectModel.ReadOnlyDictionary<string, Term>.Empty);

    /// <summary>Lays the editors' records over the terms of the file, and changes the sections to match.</summary>
    public void UseTermRecords(Func<TermKind, IReadOnlyDictionary<string, Term>> readRecords)
    {
        taxonomy = new(this, readRecords);
        if (readRecords(TermKind.Section).Count > 0)
            Sections = taxonomy.CreateSectionOptions();
    }

    /// <summary>The absolute address of a path below the site.</summary>
    public string AddressOf(string path) => Address.TrimEnd('/') + path;

    /// <summary>Whether an absolute URL has a present or former host of the site, or that of a mirror.</summary>
    public bool IsOwnUrl(string url) =>
        GetAddresses().Links.Update(url).StartsWith(AddressOf("/"), StringComparison.Ordinal)
        || MirrorsByHost().Values.Any(mirror => url.StartsWith(mirror.AbsoluteUri, StringComparison.Ordinal));

    /// <summary>The absolute address of a path of the newsroom or the operators' pages.</summary>
    public string NewsroomAddressOf(string path) => (NewsroomAddress ?? Address).TrimEnd('/') + path;

    /// <summary>
    /// The edition for articles in a language. Null for the first edition, which also takes languages without one.
    /// </summary>
    public EditionOptions? EditionFor(string language)
    {
        // RFC 4647, section 3.4 (lookup): subtags are cut off the end until something fits.
        for (var tag = language; tag.Length > 0; tag = tag.LastIndexOf('-') is var dash and > 0 ? tag[..dash] : "")
        {
            if (
                Editions.FirstOrDefault(edition => edition.Language.Equals(tag, StringComparison.OrdinalIgnoreCase)) is
                { } edition
            )
                return edition;
            if (Language.Equals(tag, StringComparison.OrdinalIgnoreCase))
                return null;
        }
        return null;
    }

    /// <summary>The mirrors by host name, which identifies them.</summary>
    public IReadOnlyDictionary<string, Uri> MirrorsByHost() =>
        Mirrors
            .Where(mirror => !string.IsNullOrWhiteSpace(mirror))
            .Select(mirror => new Uri(mirror))
            .DistinctBy(HostOf)
            .ToDictionary(HostOf, StringComparer.OrdinalIgnoreCase);

    /// <summary>The host name of an address as in requests: ASCII, lower case, without brackets.</summary>
    public static string HostOf(Uri address) => address.IdnHost.ToLowerInvariant();

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var (place, edition) in Editions.Index())
            if (!Tag().IsMatch(edition.Language))
                yield return new(
                    $"Editions, number {place + 1}: give its language as a BCP 47 tag like fa or zh-Hant."
                );
        foreach (
            var language in Editions
                .Select(edition => edition.Language)
                .Append(Language)
                .GroupBy(language => language.ToUpperInvariant())
                .Where(same => same.Count() > 1)
        )
            yield return new(
                $"Editions: {language.First()} is there twice. The edition at / has the language of Site:Language; "
                    + "list only the others."
            );
        foreach (var (place, section) in Sections.Index())
        {
            if (Slug.Create(section.Name).Length == 0)
                yield return new($"Sections, number {place + 1}: give it a name.");
            foreach (var problem in section.Problems())
                yield return new($"Sections, {section.Name}: {problem}");
        }
        foreach (var (place, _) in Authors.Index().Where(author => string.IsNullOrWhiteSpace(author.Item.Name)))
            yield return new($"Authors, number {place + 1}: give the name that stands in bylines.");
        foreach (var (place, link) in Links.Index())
            if (link.FindProblem() is { } problem)
                yield return new($"Links, number {place + 1}: {problem}");
        foreach (var (place, link) in Menu.Index())
            if (link.FindProblem() is { } problem)
                yield return new($"Menu, number {place + 1}: {problem}");
        if (NewsletterOptions.FindProblem(Newsletters) is { } invalid)
            yield return new($"Newsletters, {invalid}");
        if (ChannelOptions.FindProblem(Channels) is { } invalidChannel)
            yield return new($"Channels, {invalidChannel}");
        if (TierOptions.FindProblem(Tiers) is { } invalidTier)
            yield return new($"Tiers, {invalidTier}");
        if (HasDonations() && !Money.IsCurrency(DonationCurrency))
            yield return new($"DonationCurrency: {Money.CurrencyAdvice}");
        if (!Enum.IsDefined(Tax))
            yield return new("Tax: give None, Inclusive or Exclusive.");
        if (Typefaces.FindProblem(Typeface) is { } unknown)
            yield return new($"Typeface: {unknown}");
        if (ReaderText.FindProblem(InterfaceText) is { } fault)
            yield return new($"InterfaceText: {fault}");
        foreach (var problem in Colour.Problems())
            yield return new($"Colour: {problem}");
        foreach (var (source, weight) in Sources)
            if (weight is < -5 or > 5)
                yield return new($"Sources, {source}: {weight} is not between -5 and 5.");
        foreach (var mirror in Mirrors.Where(mirror => !string.IsNullOrWhiteSpace(mirror)))
            if (
                !Uri.TryCreate(mirror, UriKind.Absolute, out var address)
                || address.Scheme is not ("http" or "https")
                || address.PathAndQuery != "/"
                || address.UserInfo.Length > 0
            )
                yield return new ValidationResult(
                    $"'{mirror}' in Site:Mirrors is not the address of a site. Write it like "
                        + "https://mirror.example.org.",
                    [nameof(Mirrors)]
                );
            else if (Uri.TryCreate(Address, UriKind.Absolute, out var main) && HostOf(main) == HostOf(address))
                yield return new ValidationResult(
                    $"'{mirror}' in Site:Mirrors has the host of Site:Address; name only other hosts.",
                    [nameof(Mirrors)]
                );
        if (OutsideServices.FindProblem(SiteSettings.FromOptions(this)) is { } outside)
            yield return new(outside.Detail);
        // Browsers share cookies among the ports of a host.
        if (
            NewsroomAddress is not null
            && (
                !Uri.TryCreate(NewsroomAddress, UriKind.Absolute, out var newsroom)
                || newsroom is not { Scheme: "http" or "https", PathAndQuery: "/", UserInfo: "" }
                || Mirrors
                    .Append(Address)
                    .Any(other =>
                        Uri.TryCreate(other, UriKind.Absolute, out var url) && HostOf(url) == HostOf(newsroom)
                    )
            )
        )
            yield return new(
                "NewsroomAddress: give a URL like https://desk.news.example, whose host name is not the site's "
                    + "or a mirror's."
            );
        if (!TimeZoneInfo.TryFindSystemTimeZoneById(TimeZone, out _))
            yield return new($"TimeZone: there is no {TimeZone}; give a name like Europe/Paris.");
    }

    [GeneratedRegex("^[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8})*$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Tag();
}
