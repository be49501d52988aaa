namespace Broadsheet.Site.Design;

/// <summary>The settings that refer to uploads, and so cannot come from the configuration.</summary>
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

    /// <inheritdoc cref="StoredSettings.Pictures"/>
    public IReadOnlyList<SitePicture> Pictures { get; init; } = [];
}
