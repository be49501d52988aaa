using System.Collections.Concurrent;

namespace Broadsheet.Themes;

/// <summary>The themes in the folder <c>Shipped</c>, which are embedded in the program.</summary>
public static class ShippedThemes
{
    /// <summary>The default theme, whose files stand in for those that another theme lacks.</summary>
    public const string BuiltInId = "broadsheet";

    private static readonly ConcurrentDictionary<string, ThemePackage> Packages = new();

    public static IReadOnlyList<string> Ids { get; } = [BuiltInId, "channel", "journal"];

    public static ThemePackage BuiltIn => Find(BuiltInId)!;

    /// <summary>The files with which a designer begins.</summary>
    public static ThemePackage Starter => Packages.GetOrAdd("starter", Read);

    public static ThemePackage? Find(string id) => Ids.Contains(id) ? Packages.GetOrAdd(id, Read) : null;

    public static ThemeVersion? FindVersion(string id) =>
        Find(id) is { } package ? package.Version with { Id = id } : null;

    private static ThemePackage Read(string id)
    {
        var assembly = typeof(ShippedThemes).Assembly;
        var entries = new List<ThemeEntry>();
        foreach (var resource in assembly.GetManifestResourceNames())
        {
            var names = resource.Split('/', '\\');
            if (names[0] != id)
                continue;
            var stream = assembly.GetManifestResourceStream(resource)!;
            entries.Add(new(string.Join('/', names[1..]), stream.Length, () => stream));
        }
        var package = ThemePackage.Read(entries);
        return package.Value ?? throw new InvalidDataException(package.Problem!.Detail);
    }
}
