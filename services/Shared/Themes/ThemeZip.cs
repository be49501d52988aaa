using System.IO.Compression;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>Reads and writes a theme as a zip file, in memory.</summary>
public static class ThemeZip
{
    /// <summary>Leaves room for files beside the theme, as in the zip of a repository.</summary>
    public const int MaxBytes = 25_000_000;

    // S_IFLNK, in the highest bits of a Unix file mode.
    private const int UnixLinkType = 0xA;

    /// <summary>Reads the folder that has the manifest, at whatever depth it lies.</summary>
    public static Result<ThemePackage> Read(byte[] zip)
    {
        try
        {
            using var archive = new ZipArchive(new MemoryStream(zip));
            return Read(archive);
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException or ArgumentException)
        {
            return new Problem("This is not a complete zip file. Compress the theme's folder, and send that.").WithCode(
                "theme.noZip"
            );
        }
    }

    public static byte[] Write(IReadOnlyDictionary<string, byte[]> files)
    {
        using var zip = new MemoryStream();
        using (var archive = new ZipArchive(zip, ZipArchiveMode.Create))
            foreach (var (path, content) in files)
            {
                using var entry = archive.CreateEntry(path, CompressionLevel.Fastest).Open();
                entry.Write(content);
            }
        return zip.ToArray();
    }

    private static Result<ThemePackage> Read(ZipArchive archive)
    {
        var entries = new List<ThemeEntry>();
        foreach (var entry in archive.Entries)
        {
            // Windows PowerShell writes backslashes, and macOS writes accents as characters of their own.
            var names = StreamSafeText
                .Normalise(entry.FullName, NormalizationForm.FormC)
                .Split('/', '\\')
                .Where(name => name != ".")
                .ToArray();
            if (names.Contains("..") || names is ["" or [_, ':'], not "", ..])
                return new Problem($"{entry.FullName}: this path leads out of the theme's folder. Remove the file.");
            if (entry.IsEncrypted)
                return new Problem(
                    $"{entry.FullName}: the file is encrypted. Make the zip without a password."
                ).WithCode("theme.noZip");
            if (names is [.., not ""])
                entries.Add(
                    new(string.Join('/', names), entry.Length, entry.Open)
                    {
                        IsLink = entry.ExternalAttributes >>> 28 == UnixLinkType,
                    }
                );
        }

        var outermost = entries
            .Where(entry => !entry.IsHidden && Path.GetFileName(entry.Path) == ThemeManifest.FileName)
            .GroupBy(entry => entry.Path.Count(sign => sign == '/'), entry => entry.Path)
            .MinBy(level => level.Key)
            ?.ToList();
        if (outermost is [var first, var second, ..])
            return new Problem($"The zip has both {first} and {second}. Send one theme at a time.");
        var root = outermost?[0][..^ThemeManifest.FileName.Length] ?? "";
        return ThemePackage.Read(
            entries
                .Where(entry => entry.Path.StartsWith(root, StringComparison.Ordinal))
                .Select(entry => entry with { Path = entry.Path[root.Length..] })
        );
    }
}
