namespace Broadsheet.Site.Settings;

/// <summary>
/// The site record with the settings. It holds logo and icon too, so that no process has a version without them.
/// </summary>
/// <param name="Values">The settings that editors have set; the others are null.</param>
public sealed record StoredSettings(SiteSettings Values)
{
    /// <summary>Key of the record.</summary>
    public const string Key = "site";

    /// <summary>The picture that <see cref="SiteSettings.Logo"/> names.</summary>
    public SitePicture? Logo { get; init; }

    /// <summary>The picture that <see cref="SiteSettings.Icon"/> names.</summary>
    public SitePicture? Icon { get; init; }

    /// <summary>The dark logo, the logos of editions, and the pictures in the active theme's settings.</summary>
    public IReadOnlyList<SitePicture> Pictures { get; init; } = [];

    /// <summary>Languages whose edition any version has changed. Storage moves their articles.</summary>
    public IReadOnlyList<string> MovedLanguages { get; init; } = [];

    /// <summary>Earlier names of the publication, which its older articles have as their source.</summary>
    public IReadOnlyList<string> FormerNames { get; init; } = [];

    /// <summary>The person or key that made this version.</summary>
    public string? ChangedBy { get; init; }

    /// <summary>The earlier version that this one restored.</summary>
    public int? RestoredFrom { get; init; }

    /// <summary>Differences from the version before.</summary>
    public IReadOnlyList<SettingChange> Changes { get; init; } = [];

    /// <summary>Sets the options that the configuration does not fix.</summary>
    public void ApplyTo(SiteOptions site, FixedSettings fixedSettings)
    {
        var values = fixedSettings.RemoveFrom(Values);
        site.FormerNames = [site.Name, .. site.FormerNames, .. FormerNames];
        site.Name = values.Name ?? site.Name;
        site.Description = ChooseText(values.Description, site.Description);
        site.Colour = values.Colour ?? site.Colour;
        site.Typeface = values.Typeface ?? site.Typeface;
        site.Css = ChooseText(values.Css, site.Css);
        site.Theme = values.Theme ?? site.Theme;
        site.Design = new()
        {
            ThemeSettings = values.ThemeSettings ?? [],
            Fonts = values.Fonts ?? [],
            EditionLogos = values.EditionLogos ?? [],
            DarkLogo = values.DarkLogo ?? "",
            Profiles = values.Profiles?.Select(CopyLink).ToList() ?? [],
            Pictures = Pictures,
        };
        site.Footer = ChooseText(values.Footer, site.Footer);
        site.Rights = ChooseText(values.Rights, site.Rights);
        site.TranslateDefaultSection = values.TranslateDefaultSection ?? site.TranslateDefaultSection;
        site.AiTraining = values.AiTraining ?? site.AiTraining;
        site.InterfaceText = values.InterfaceText ?? site.InterfaceText;
        site.AdsTxt = ChooseText(values.AdsTxt, site.AdsTxt);
        site.Verification = ChooseText(values.Verification, site.Verification);
        site.Files = values.Files?.ToList() ?? site.Files;
        site.EmbedHosts = values.EmbedHosts?.ToList() ?? site.EmbedHosts;
        site.Analytics = ChooseText(values.Analytics, site.Analytics);
        site.AnalyticsHosts = values.AnalyticsHosts?.ToList() ?? site.AnalyticsHosts;
        site.Newsletters = values.Newsletters?.ToList() ?? site.Newsletters;
        site.Channels = values.Channels?.ToList() ?? site.Channels;
        site.Accounts = values.Accounts ?? site.Accounts;
        site.Tiers = values.Tiers?.ToList() ?? site.Tiers;
        site.DonationCurrency = ChooseText(values.DonationCurrency, site.DonationCurrency);
        site.PromotionCodes = values.PromotionCodes ?? site.PromotionCodes;
        site.Tax = values.Tax ?? site.Tax;
        site.Notifications = values.Notifications ?? site.Notifications;
        site.Menu = values.Menu?.Select(CopyLink).ToList() ?? site.Menu;
        site.Links = values.Links?.Select(CopyLink).ToList() ?? site.Links;
        site.Uploads = (values.Logo is null ? null : Logo, values.Icon is null ? null : Icon);

        // The values were valid when they were saved. Another machine, or a later configuration, must still start.
        if (TimeZoneIds.Find(values.TimeZone) is { } zone)
            site.TimeZone = zone;
        if (values.Language is { } language && (values.Editions is not null || !site.Editions.Exists(Has(language))))
            site.Language = language;
        if (values.Editions is { } editions)
            site.Editions = [.. editions.Where(edition => !Has(site.Language)(edition))];
    }

    private static Predicate<EditionOptions> Has(string language) =>
        edition => edition.Language.Equals(language, StringComparison.OrdinalIgnoreCase);

    private static string? ChooseText(string? stored, string? configured) => stored is "" ? null : stored ?? configured;

    // JSON does not carry the comparer of the names.
    private static LinkOptions CopyLink(LinkOptions link)
    {
        var copy = new LinkOptions { Name = link.Name, Address = link.Address };
        foreach (var (language, name) in link.Names)
            copy.Names[language] = name;
        return copy;
    }
}
