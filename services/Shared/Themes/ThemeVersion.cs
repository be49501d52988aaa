using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>A version of a theme, without the content of its files. It never changes.</summary>
/// <param name="Id">A hash of all files, or the name of a theme that ships with the product.</param>
/// <param name="Manifest">Its <c>theme.json</c>.</param>
/// <param name="Files">The hash of each file, by path.</param>
public sealed record ThemeVersion(string Id, ThemeManifest Manifest, IReadOnlyDictionary<string, string> Files)
{
    /// <summary>Time of the first upload; absent for a theme that ships with the product.</summary>
    public DateTimeOffset? UploadedAt { get; init; }

    /// <summary>The checker's doubts, one sentence each.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The effects of those doubts on a site, with codes; absent if an earlier release checked it.</summary>
    public IReadOnlyList<Finding>? Effects { get; init; }

    /// <summary>In the API's list: whether readers see this version.</summary>
    public bool? IsActive { get; init; }

    /// <summary>
    /// The segment of its assets' URLs. A shipped theme keeps its id across releases, so it adds a hash.
    /// </summary>
    public string GetAssetFolder() => ShippedThemes.Find(Id) is { } shipped ? $"{Id}.{shipped.Version.Id}" : Id;

    public string? FindScreenshotUrl() =>
        Files
            .Keys.Where(path => path.StartsWith(ThemePaths.Assets + "screenshot.", StringComparison.Ordinal))
            .Select(path => ThemePaths.GetUrl(GetAssetFolder(), path))
            .FirstOrDefault();
}
