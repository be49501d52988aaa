namespace Broadsheet.Newsroom.Settings;

/// <summary>One page of the settings. Its form changes only its own fields.</summary>
public sealed record SettingsGroup(string Name, params IReadOnlyList<string> Fields)
{
    public static SettingsGroup Identity { get; } =
        new("identity", "name", "description", "logo", "darkLogo", "editionLogos", "icon", "colour");

    public static SettingsGroup Design { get; } = new("design", "theme", "themeSettings", "css");

    public static SettingsGroup Fonts { get; } = new("fonts", "typeface", "fonts");

    public static IReadOnlyList<SettingsGroup> All { get; } =
    [
        Identity,
        Design,
        Fonts,
        new("navigation", "menu", "footer", "rights", "links", "profiles"),
        new("languages", "language", "timeZone", "editions", "translateDefaultSection"),
        new("live", "channels"),
        new("services", "verification", "files", "adsTxt", "embedHosts", "analytics", "analyticsHosts", "aiTraining"),
    ];

    /// <summary>Its URL below that of the settings.</summary>
    public string Path => this == Identity ? "" : "/" + Name;

    public string Url => "/newsroom/settings" + Path;

    /// <summary>Null for the single form of release 0.4, which may still be open in a browser.</summary>
    public static SettingsGroup? Find(IFormCollection form) => All.FirstOrDefault(group => group.Name == form["group"]);
}
