using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives;

/// <summary>Finds the media files of an import in a copy of the old site's folder, at any depth.</summary>
public sealed class ImportFolder
{
    private readonly Dictionary<string, string> pathsByEnding = [];

    /// <summary>Indexes the paths of all files. Of two with the same ending, the shorter one counts.</summary>
    public ImportFolder(IEnumerable<string> paths)
    {
        foreach (var path in paths.OrderBy(path => path.Length))
        {
            // macOS stores accents apart from their letters.
            var parts = StreamSafeText.Normalise(path, NormalizationForm.FormC).Split('/', '\\');
            for (var at = 0; at < parts.Length; at++)
                pathsByEnding.TryAdd(string.Join('/', parts[at..]), path);
        }
    }

    /// <summary>Indexes the files below folders. Links are not followed.</summary>
    public static ImportFolder Read(params IEnumerable<string> folders) =>
        new(
            folders.SelectMany(folder =>
                Directory.EnumerateFiles(
                    Path.GetFullPath(folder),
                    "*",
                    new EnumerationOptions
                    {
                        RecurseSubdirectories = true,
                        AttributesToSkip = FileAttributes.ReparsePoint,
                    }
                )
            )
        );

    /// <summary>The path of the best copy of a file; null if there is none.</summary>
    public string? Find(ImportFile file) =>
        file.Paths.Select(pathsByEnding.GetValueOrDefault).FirstOrDefault(path => path is not null);
}
