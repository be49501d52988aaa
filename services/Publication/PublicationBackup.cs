using System.Globalization;
using System.Runtime.CompilerServices;
using Broadsheet.Site.Settings;

namespace Broadsheet.Publication;

/// <summary>
/// Reads and restores <c>publication.json</c> and the files that it or the settings name. Their folder is often the
/// data folder, so a restore writes only the types of files that a publication has.
/// </summary>
internal sealed class PublicationBackup(IConfiguration configuration, TimeProvider time)
{
    // RFC 8615. Its files are served whatever their type, and most have no extension.
    private const string WellKnown = ".well-known";

    private readonly string folder = Path.GetDirectoryName(Path.GetFullPath(PublicationFile.GetPath(configuration)))!;

    /// <summary>A file of the publication.</summary>
    /// <param name="Id">Its path in the folder. A file from elsewhere has its whole path below <c>external</c>.</param>
    /// <param name="Content">Its bytes.</param>
    internal sealed record FileRecord(string Id, byte[] Content);

    public async IAsyncEnumerable<FileRecord> ReadFilesAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        var main = Path.Combine(folder, PublicationFile.FileName);
        List<string> named = [main, .. ListPaths(configuration.AsEnumerable())];
        try
        {
            // The file may have been edited or restored since the process started.
            if (File.Exists(main))
                named.AddRange(ListPaths(PublicationFile.ReadSettings(main)));
        }
        catch (InvalidDataException)
        {
            // A half-edited file must not stop the backup. It is saved with the files that the running site uses.
        }
        var below = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 1 };
        // The enumeration skips hidden folders.
        var files = named
            .Concat(named.Select(path => Path.Combine(path, WellKnown)))
            .SelectMany(path => Directory.Exists(path) ? Directory.GetFiles(path, "*", below) : [path]);
        foreach (var file in files.Where(File.Exists).Distinct().Order(StringComparer.Ordinal))
        {
            var id = (
                IsInside(file)
                    ? Path.GetRelativePath(folder, file)
                    : Path.Combine("external", file[Path.GetPathRoot(file)!.Length..])
            ).Replace('\\', '/');
            if (HasPublicationType(id))
                yield return new FileRecord(id, await File.ReadAllBytesAsync(file, cancellation));
        }
    }

    /// <exception cref="InvalidDataException">The file is not one that a publication can have.</exception>
    public async Task RestoreFileAsync(FileRecord record, CancellationToken cancellation)
    {
        var file = GetPath(record.Id);
        if (File.Exists(file) && (await File.ReadAllBytesAsync(file, cancellation)).SequenceEqual(record.Content))
            return;
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        var temporary = Path.Combine(Path.GetDirectoryName(file)!, $".{Guid.NewGuid():N}.part");
        try
        {
            await File.WriteAllBytesAsync(temporary, record.Content, cancellation);
            // Otherwise an API key could make the site publish any folder of this machine.
            if (
                record.Id == PublicationFile.FileName
                && !ListPaths(PublicationFile.ReadSettings(temporary)).All(IsInside)
            )
                throw new InvalidDataException($"{record.Id} names a file outside its folder.");
            SetAside(record.Id);
            File.Move(temporary, file);
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    /// <summary>Moves a file to <c>.replaced</c>, because it may be the operator's only copy.</summary>
    public void SetAside(string id)
    {
        if (!File.Exists(GetPath(id)))
            return;
        var suffix = time.GetUtcNow().ToString("yyyyMMdd-HHmmss-fff", CultureInfo.InvariantCulture);
        var target = Path.Combine(folder, ".replaced", $"{id}.{suffix}");
        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        File.Move(GetPath(id), target);
    }

    private string GetPath(string id) =>
        Path.GetFullPath(id, folder) is var file
        && IsInside(file)
        && Path.GetRelativePath(folder, file).Replace('\\', '/') == id
        && HasPublicationType(id)
            ? file
            : throw new InvalidDataException($"{id} is not a file of a publication.");

    private bool IsInside(string path) =>
        Path.TrimEndingDirectorySeparator(path)
            .StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private static bool HasPublicationType(string id) =>
        Path.GetExtension(id).ToLowerInvariant() switch
        {
            ".svg" or ".png" or ".webp" or ".md" => true,
            ".txt" or ".html" or ".xml" or ".json" => id == PublicationFile.FileName
                || id.Contains('/', StringComparison.Ordinal),
            _ => Path.GetFileName(Path.GetDirectoryName(id)) == WellKnown,
        };

    private static IEnumerable<string> ListPaths(IEnumerable<KeyValuePair<string, string?>> settings) =>
        settings
            .Where(setting => PublicationFile.NamesFile(setting.Key) && setting.Value is { Length: > 0 })
            .Select(setting => Path.GetFullPath(setting.Value!));
}
