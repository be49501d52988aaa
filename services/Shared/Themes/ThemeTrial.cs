namespace Broadsheet.Themes;

/// <summary>A request to try a theme with settings that are about to be saved.</summary>
/// <param name="Version">The theme.</param>
/// <param name="Templates">Its templates by path, because Rendering may not know of a fresh upload yet.</param>
/// <param name="Settings">The values by key.</param>
public sealed record ThemeTrial(
    ThemeVersion Version,
    Dictionary<string, byte[]> Templates,
    Dictionary<string, string> Settings
)
{
    /// <summary>Rendering's internal endpoint.</summary>
    public const string Path = "/render/theme/settings";
}
