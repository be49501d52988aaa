using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>Reads a theme from a designer's disk.</summary>
public static class ThemeFolder
{
    /// <summary>Reads a folder, or a zip file.</summary>
    public static Result<ThemePackage> Read(string path)
    {
        if (File.Exists(path))
            return new FileInfo(path).Length > ThemeZip.MaxBytes
                ? new Problem($"{path}: a zip may have {ThemeZip.MaxBytes / 1_000_000} MB. Remove some files.")
                : ThemeZip.Read(File.ReadAllBytes(path));
        if (!Directory.Exists(path))
            return new Problem($"{path}: there is no such folder. broadsheet theme new makes one.");

        var entries = new List<ThemeEntry>();
        foreach (var found in List(path))
        {
            var name = StreamSafeText
                .Normalise(Path.GetRelativePath(path, found.FullName), NormalizationForm.FormC)
                .Replace('\\', '/');
            if (found.LinkTarget is not null)
                entries.Add(new(name, 0, () => Stream.Null) { IsLink = true });
            else if (found is FileInfo file)
                entries.Add(new(name, file.Length, file.OpenRead));
        }
        return ThemePackage.Read(entries);
    }

    /// <summary>A text that changes whenever a file of the theme is saved, added or removed.</summary>
    public static string ReadStamp(string path) =>
        Directory.Exists(path)
            ? string.Join('\n', List(path).Select(file => $"{file.FullName} {file.LastWriteTimeUtc.Ticks}"))
            : "";

    private static IEnumerable<FileSystemInfo> List(string path)
    {
        foreach (var found in new DirectoryInfo(path).EnumerateFileSystemInfos())
        {
            if (found.Name == ThemeManifest.FileName)
                yield return found;
            if (
                found is not DirectoryInfo folder
                || !ThemeEntry.Folders.Contains(found.Name, StringComparer.OrdinalIgnoreCase)
            )
                continue;
            yield return folder;
            foreach (
                var inner in folder.EnumerateFileSystemInfos(
                    "*",
                    new EnumerationOptions { RecurseSubdirectories = true }
                )
            )
                yield return inner;
        }
    }
}
