using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Rendering;

/// <summary>Layout of the site, configured under <c>Rendering</c>.</summary>
public sealed class RenderingOptions
{
    /// <summary>
    /// Maximum number of sections in the navigation. If there are more, the configured and the most recently updated
    /// ones are shown.
    /// </summary>
    [Range(1, 100)]
    public int NavigationLength { get; set; } = 12;

    /// <summary>
    /// For designers: a folder whose theme replaces the site's. Pages are then not cached, and show the theme's errors.
    /// <c>serve --theme</c> sets it.
    /// </summary>
    public string? ThemeFolder { get; set; }
}
