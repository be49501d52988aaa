using Broadsheet.Site.Settings;

namespace Broadsheet.Site.Design;

/// <summary>The settings that cannot come from the configuration. Most of them refer to uploads.</summary>
public sealed record SiteDesign
{
    /// <summary>The internal endpoint that has the record of a font's or a theme's file, by its key.</summary>
    public const string FilesPath = "/site-files/";

    /// <inheritdoc cref="SiteSettings.ThemeSettings"/>
    public Dictionary<string, Dictionary<string, string>> ThemeSettings { get; init; } = [];

    /// <inheritdoc cref="SiteSettings.Fonts"/>
    public IReadOnlyList<FontFace> Fonts { get; init; } = [];

    /// <inheritdoc cref="SiteSettings.EditionLogos"/>
    public Dictionary<string, string> EditionLogos { get; init; } = [];

    /// <inheritdoc cref="SiteSettings.DarkLogo"/>
    public string DarkLogo { get; init; } = "";

    /// <inheritdoc cref="SiteSettings.Profiles"/>
    public IReadOnlyList<LinkOptions> Profiles { get; init; } = [];

    /// <inheritdoc cref="StoredSettings.Pictures"/>
    public IReadOnlyList<SitePicture> Pictures { get; init; } = [];
}
