using Broadsheet.Site.Design;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Site.Settings;

/// <summary>
/// The settings that can be changed while the site runs. Null or absent means not set, so the configured value applies.
/// An empty text or list means none.
/// </summary>
/// <remarks>Each has the name of its property in <see cref="SiteOptions"/>.</remarks>
public sealed record SiteSettings
{
    /// <summary>The publication's name, as readers see it; at most 120 characters.</summary>
    public string? Name { get; init; }

    /// <summary>One sentence about the publication; at most 500 characters.</summary>
    public string? Description { get; init; }

    /// <summary>Language of the first edition, as a BCP 47 tag.</summary>
    public string? Language { get; init; }

    /// <summary>
    /// The zone of displayed times and of times without an offset, as an IANA name like <c>Europe/London</c>. By
    /// default <c>UTC</c>.
    /// </summary>
    public string? TimeZone { get; init; }

    /// <summary>Id of an uploaded picture, or the name of the file that the configuration names.</summary>
    public string? Logo { get; init; }

    /// <summary>
    /// The icon for browsers, phones and feeds: the id of an uploaded picture, or the name of the file that the
    /// configuration names.
    /// </summary>
    public string? Icon { get; init; }

    /// <summary>Id of an uploaded picture that replaces the logo on dark backgrounds.</summary>
    public string? DarkLogo { get; init; }

    /// <summary>Main colour of the pages.</summary>
    public ColourOptions? Colour { get; init; }

    /// <summary>
    /// The preset of system fonts: <c>classic</c> (the default), <c>traditional</c>, <c>literary</c>, <c>modern</c> or
    /// <c>humanist</c>.
    /// </summary>
    public string? Typeface { get; init; }

    /// <summary>
    /// The publication's own CSS, of at most 50,000 characters. Other hosts and <c>data:</c> URLs are not loaded.
    /// </summary>
    public string? Css { get; init; }

    /// <summary>Id of the active theme, as <c>GET /api/site/themes</c> lists it.</summary>
    public string? Theme { get; init; }

    /// <summary>
    /// The values of themes' own settings, by the theme's name and the setting's key. All values are strings.
    /// </summary>
    public Dictionary<string, Dictionary<string, string>>? ThemeSettings { get; init; }

    /// <summary>Uploaded fonts for headings and text.</summary>
    public IReadOnlyList<FontFace>? Fonts { get; init; }

    /// <summary>The id of an uploaded logo, by the language of its edition.</summary>
    public Dictionary<string, string>? EditionLogos { get; init; }

    /// <summary>Up to 30 links in the navigation, after the sections.</summary>
    public IReadOnlyList<LinkOptions>? Menu { get; init; }

    /// <summary>Whether articles without a section go to their edition's word for News.</summary>
    public bool? TranslateDefaultSection { get; init; }

    /// <summary>Editions in other languages.</summary>
    public IReadOnlyList<EditionOptions>? Editions { get; init; }

    /// <summary>Live channels, each with at least <c>id</c>, <c>name</c> and <c>streams</c>.</summary>
    public IReadOnlyList<ChannelOptions>? Channels { get; init; }

    /// <summary>Plain text in the footer of every page; at most 2,000 characters.</summary>
    public string? Footer { get; init; }

    /// <summary>The copyright notice; at most 500 characters.</summary>
    public string? Rights { get; init; }

    /// <summary>Up to 30 links in the footer.</summary>
    public IReadOnlyList<LinkOptions>? Links { get; init; }

    /// <summary>Links to the publication's profiles on other sites, such as social networks.</summary>
    public IReadOnlyList<LinkOptions>? Profiles { get; init; }

    /// <summary>Whether crawlers may collect texts to train language models. On by default.</summary>
    public bool? AiTraining { get; init; }

    /// <summary>The publication's own interface text for readers, by language and key.</summary>
    public Dictionary<string, Dictionary<string, string>>? InterfaceText { get; init; }

    /// <summary>
    /// The text of <c>/ads.txt</c>, which names the sellers of the site's advertising; at most 250,000 characters.
    /// </summary>
    public string? AdsTxt { get; init; }

    /// <summary>
    /// The <c>meta</c> tags by which other services verify the owner, for the home pages; at most 10,000 characters.
    /// </summary>
    public string? Verification { get; init; }

    /// <summary>Up to 30 small text files at the root of the site, of at most 10,000 characters each.</summary>
    public IReadOnlyList<RootFileOptions>? Files { get; init; }

    /// <summary>Up to 30 further hosts whose frames readers can load in articles and pages.</summary>
    public IReadOnlyList<string>? EmbedHosts { get; init; }

    /// <summary>
    /// The <c>script</c> elements of an analytics service; at most 10,000 characters. They are used only if
    /// <c>Site__NewsroomAddress</c> is set.
    /// </summary>
    public string? Analytics { get; init; }

    /// <summary>Up to 30 further hosts that those scripts may call, such as <c>*.example.org</c>.</summary>
    public IReadOnlyList<string>? AnalyticsHosts { get; init; }

    /// <summary>
    /// The newsletters to which readers can subscribe, each with at least <c>id</c> and <c>name</c>. They need
    /// Audience.
    /// </summary>
    public IReadOnlyList<NewsletterOptions>? Newsletters { get; init; }

    /// <summary>Whether readers can ask for notifications in their browsers. They need Audience.</summary>
    public bool? Notifications { get; init; }

    /// <summary>Whether readers can sign in although the site has no tiers. It needs Audience.</summary>
    public bool? Accounts { get; init; }

    /// <summary>The kinds of membership, each with at least <c>id</c> and <c>name</c>. They need Audience.</summary>
    public IReadOnlyList<TierOptions>? Tiers { get; init; }

    /// <summary>The currency in which readers can donate, such as <c>EUR</c>. It needs Audience and Stripe.</summary>
    public string? DonationCurrency { get; init; }

    /// <summary>Whether the checkout of a membership takes Stripe's promotion codes. On by default.</summary>
    public bool? PromotionCodes { get; init; }

    /// <summary>Stripe's automatic tax on memberships: <c>None</c>, <c>Inclusive</c> or <c>Exclusive</c>.</summary>
    public TaxMode? Tax { get; init; }

    /// <summary>The values of options, none of them null.</summary>
    public static SiteSettings FromOptions(SiteOptions site) =>
        new()
        {
            Name = site.Name,
            Description = site.Description ?? "",
            Language = site.Language,
            TimeZone = site.TimeZone,
            Logo = Path.GetFileName(site.Logo) ?? "",
            Icon = Path.GetFileName(site.Icon) ?? "",
            DarkLogo = site.Design.DarkLogo,
            Colour = site.Colour,
            Typeface = site.Typeface,
            Css = site.Css ?? "",
            Theme = site.Theme,
            ThemeSettings = site.Design.ThemeSettings,
            Fonts = site.Design.Fonts,
            EditionLogos = site.Design.EditionLogos,
            Menu = site.Menu,
            TranslateDefaultSection = site.TranslateDefaultSection,
            Editions = site.Editions,
            Channels = site.Channels,
            Footer = site.Footer ?? "",
            Rights = site.Rights ?? "",
            Links = site.Links,
            Profiles = site.Design.Profiles,
            AiTraining = site.AiTraining,
            InterfaceText = site.InterfaceText,
            AdsTxt = site.AdsTxt ?? "",
            Verification = site.Verification ?? "",
            Files = site.Files,
            EmbedHosts = site.EmbedHosts,
            Analytics = site.Analytics ?? "",
            AnalyticsHosts = site.AnalyticsHosts,
            Newsletters = site.Newsletters,
            Notifications = site.Notifications,
            Accounts = site.Accounts,
            Tiers = site.Tiers,
            DonationCurrency = site.DonationCurrency ?? "",
            PromotionCodes = site.PromotionCodes,
            Tax = site.Tax,
        };
}
