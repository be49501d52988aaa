using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>
/// The files of a theme, within the limits and with a valid manifest. Its templates are not checked yet.
/// </summary>
public sealed class ThemePackage
{
    public const int MaxFiles = 500;
    public const int MaxBytes = 20_000_000;

    /// <summary>A file is stored in one record, and MongoDB's have at most 16 MB.</summary>
    public const int MaxFileBytes = 8_000_000;

    // Parsed templates take many times the memory of their text.
    private const int MaxTemplateBytes = 1_000_000;
    private const int MaxManifestBytes = 100_000;

    private ThemePackage(ThemeManifest manifest, SortedDictionary<string, byte[]> files)
    {
        Files = files;
        var hashes = files.ToDictionary(file => file.Key, file => Hash(file.Value));
        var listing = string.Join('\n', hashes.Select(file => $"{file.Value} {file.Key}"));
        Version = new(Hash(Encoding.UTF8.GetBytes(listing))[..16], manifest, hashes);
    }

    public ThemeVersion Version { get; }

    /// <summary>The content by path. Templates and the manifest are UTF-8, with Unix line ends.</summary>
    public IReadOnlyDictionary<string, byte[]> Files { get; }

    /// <summary>A sentence for each file in the theme's folders that was left out.</summary>
    public IReadOnlyList<string> Warnings { get; private init; } = [];

    public static string Hash(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content))[..32];

    /// <summary>Reads the files that belong to a theme. It opens none that would exceed a limit.</summary>
    internal static Result<ThemePackage> Read(IEnumerable<ThemeEntry> entries)
    {
        var files = new SortedDictionary<string, byte[]>(StringComparer.Ordinal);
        var warnings = new List<string>();
        foreach (var entry in entries.Where(entry => entry.IsInTheme))
        {
            if (files.Count + warnings.Count == MaxFiles)
                return new Problem($"{entry.Path}: a theme may have {MaxFiles} files. Remove some.", 413);
            // A link in a downloaded theme could publish any file of the machine.
            if (entry.IsLink)
                return new Problem($"{entry.Path}: this is a symbolic link. Copy the file into the theme instead.");
            if (!entry.IsText && !ThemePaths.IsAsset(entry.Path))
            {
                warnings.Add($"{entry.Path}: left out. Check its type, and that its folder is in lower case.");
                continue;
            }
            if (FindExceededLimit(entry, files) is { } limit)
                return new Problem($"{entry.Path}: {limit}. Make this file smaller.", 413);
            var content = entry.Read();
            if (!content.Ok)
                return content.Problem;
            if (!files.TryAdd(entry.Path, content.Value))
                return new Problem($"{entry.Path}: the theme has this file twice. Remove one.");
        }
        if (!files.TryGetValue(ThemeManifest.FileName, out var json))
            return new Problem(
                "theme.json is missing. Unpack any inner zip first. Themes of other systems do not run here."
            ).WithCode("theme.noManifest");
        return ThemeManifest
            .Parse(Encoding.UTF8.GetString(json))
            .Then<ThemePackage>(manifest => new ThemePackage(manifest, files) { Warnings = warnings });
    }

    private static string? FindExceededLimit(ThemeEntry entry, SortedDictionary<string, byte[]> files)
    {
        if (entry.Length is < 0 or > MaxFileBytes)
            return $"a file may have {MaxFileBytes / 1_000_000} MB";
        if (entry.Length + files.Values.Sum(content => content.Length) > MaxBytes)
            return $"a theme may have {MaxBytes / 1_000_000} MB unpacked";
        if (entry.Path == ThemeManifest.FileName && entry.Length > MaxManifestBytes)
            return $"the manifest may have {MaxManifestBytes / 1000} KB";
        var templateBytes = files.Where(file => ThemePaths.IsTemplate(file.Key)).Sum(file => file.Value.Length);
        if (ThemePaths.IsTemplate(entry.Path) && entry.Length + templateBytes > MaxTemplateBytes)
            return $"all templates together may have {MaxTemplateBytes / 1_000_000} MB";
        return null;
    }
}
