using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Tool.Backup;

/// <summary>
/// The files of a backup. Each generation has a table of contents in <c>generations</c>, and all share
/// <c>records/{hash}.gz</c> and <c>pictures/{id}</c>. <c>backup.json</c> is a copy of the newest table. Tables are
/// written last, so a backup that was interrupted leaves the earlier ones intact.
/// </summary>
internal sealed partial class BackupFolder(string location)
{
    /// <summary>The part that lists the pictures.</summary>
    public const string PicturesPart = "pictures";

    private const string ManifestName = "backup.json";
    private const string LockName = ".lock";
    private static readonly string[] ContentFolders = ["records", "pictures"];

    private readonly string path = UrlScheme().IsMatch(location)
        ? throw new CommandException(
            $"{location} is a URL, but backups work only with local folders. Back up into one, then copy it."
        )
        : location;

    private long writtenBytes;

    /// <summary>Number of bytes written to the disk.</summary>
    public long WrittenBytes => writtenBytes;

    private string GetGenerationPath(string name) => Path.Combine(path, "generations", name + ".json");

    private string GetPicturePath(string id) => Path.Combine(path, "pictures", id[..2], id);

    private string GetSegmentPath(string name) => Path.Combine(path, "records", name[..2], name + ".gz");

    /// <summary>Keeps other backups out until it is disposed: one would delete the new files of the other.</summary>
    public IDisposable LockForWriting() => PrivateFiles.OpenExclusive(Path.Combine(path, LockName));

    /// <summary>Closes existing files to other users, and the folder too unless it also holds other things.</summary>
    public void RestrictAccess()
    {
        var content = ContentFolders.Select(name => Path.Combine(path, name)).Where(Directory.Exists).ToList();
        if (File.Exists(Path.Combine(path, ManifestName)))
            PrivateFiles.Restrict(
                content.Concat(content.SelectMany(Directory.GetDirectories)).Concat(ListContentFiles())
            );
        string?[] own = [ManifestName, LockName, "generations", .. ContentFolders];
        if (!Directory.EnumerateFileSystemEntries(path).Select(Path.GetFileName).Except(own).Any())
            PrivateFiles.Restrict([path]);
    }

    /// <summary>The newest table of contents, or null if there is no backup in the folder.</summary>
    /// <exception cref="CommandException">The file is damaged or from a later release.</exception>
    public async Task<BackupManifest?> ReadManifestAsync(CancellationToken cancellation) =>
        ListManifestFiles().FirstOrDefault() is { } file ? await ReadManifestFileAsync(file, cancellation) : null;

    /// <summary>The table of contents of a generation; of the newest if <paramref name="name"/> is null.</summary>
    public async Task<BackupManifest> ReadGenerationAsync(string? name, CancellationToken cancellation)
    {
        if (name is not null && File.Exists(GetGenerationPath(name)))
            return await ReadManifestFileAsync(GetGenerationPath(name), cancellation);
        var newest = await ReadManifestAsync(cancellation)
            ?? throw new CommandException($"There is no backup in {path}.");
        return name is null || name == newest.Generation
            ? newest
            : throw new CommandException($"There is no generation {name}. See broadsheet backup list {path}.");
    }

    /// <summary>All generations, the newest first. There is at least one.</summary>
    public async Task<List<BackupManifest>> ListGenerationsAsync(CancellationToken cancellation)
    {
        List<BackupManifest> all = [await ReadGenerationAsync(null, cancellation)];
        foreach (var file in ListManifestFiles())
            all.Add(await ReadManifestFileAsync(file, cancellation));
        return [.. all.DistinctBy(manifest => manifest.Generation)];
    }

    private IEnumerable<string> ListManifestFiles()
    {
        var generations = Path.Combine(path, "generations");
        var files = Directory.Exists(generations) ? Directory.GetFiles(generations, "*.json") : [];
        return files
            .OrderDescending(StringComparer.Ordinal)
            .Prepend(Path.Combine(path, ManifestName))
            .Where(File.Exists);
    }

    private static async Task<BackupManifest> ReadManifestFileAsync(string file, CancellationToken cancellation)
    {
        BackupManifest? manifest = null;
        try
        {
            manifest = JsonSerializer.Deserialize<BackupManifest>(
                await File.ReadAllBytesAsync(file, cancellation),
                JsonDefaults.Options
            );
        }
        catch (JsonException)
        {
            // The exception below describes the problem.
        }
        if (manifest is null || manifest.Checksum != ComputeChecksum(manifest))
            throw new CommandException($"{file} is damaged. Remove it to use the other generations, or use a copy.");
        return manifest.Format <= BackupManifest.CurrentFormat
            ? manifest
            : throw new CommandException(
                $"{file} has format {manifest.Format}. Use the release that wrote it, or a later one."
            );
    }

    /// <summary>Adds a generation and makes it the newest.</summary>
    public async Task WriteManifestAsync(BackupManifest manifest, CancellationToken cancellation)
    {
        // Format 1 has only backup.json.
        if (await ReadManifestAsync(cancellation) is { Format: 1 } previous)
            await WriteAsync(GetGenerationPath(previous.Generation), previous);
        await WriteAsync(GetGenerationPath(manifest.Generation), manifest);
        await WriteAsync(Path.Combine(path, ManifestName), manifest);

        Task WriteAsync(string file, BackupManifest contents)
        {
            var complete = contents with { Checksum = ComputeChecksum(contents) };
            return WriteFileAsync(
                file,
                JsonSerializer.SerializeToUtf8Bytes(complete, JsonDefaults.Options),
                cancellation
            );
        }
    }

    /// <summary>Writes a segment unless it is there and intact, and returns its name.</summary>
    public async Task<string> WriteSegmentAsync(byte[] content, CancellationToken cancellation)
    {
        var name = Hash(content);
        if (File.Exists(GetSegmentPath(name)) && await FindSegmentAsync(name, cancellation) is not null)
            return name;
        using var compressed = new MemoryStream();
        await using (var gzip = new GZipStream(compressed, CompressionLevel.Fastest, leaveOpen: true))
            await gzip.WriteAsync(content, cancellation);
        await WriteFileAsync(GetSegmentPath(name), compressed.ToArray(), cancellation);
        return name;
    }

    /// <summary>The content of a segment.</summary>
    /// <exception cref="CommandException">It is missing or damaged.</exception>
    public async Task<byte[]> ReadSegmentAsync(string name, CancellationToken cancellation) =>
        await FindSegmentAsync(name, cancellation)
        ?? throw new CommandException(
            $"The backup is damaged: {GetSegmentPath(name)} is missing or has changed. Restore another generation "
                + "or copy, or back up again."
        );

    private async Task<byte[]?> FindSegmentAsync(string name, CancellationToken cancellation)
    {
        try
        {
            await using var file = File.OpenRead(GetSegmentPath(name));
            await using var gzip = new GZipStream(file, CompressionMode.Decompress);
            using var content = new MemoryStream();
            await gzip.CopyToAsync(content, cancellation);
            return Hash(content.ToArray()) == name ? content.ToArray() : null;
        }
        catch (Exception exception) when (exception is IOException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>A part of some generations, without the segments that are missing or damaged.</summary>
    public async Task<(PartManifest Part, bool IsWhole)> FindIntactAsync(
        IReadOnlyList<BackupManifest> generations,
        string name,
        CancellationToken cancellation
    )
    {
        var (all, intact) = (ListSegments(generations, name).ToList(), new List<string>());
        foreach (var segment in all)
            if (await FindSegmentAsync(segment, cancellation) is not null)
                intact.Add(segment);
        return (new PartManifest(name, 0, intact), intact.Count == all.Count);
    }

    /// <summary>The records of a part as lines.</summary>
    public async IAsyncEnumerable<byte[]> ReadLinesAsync(
        PartManifest part,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        foreach (var segment in part.Segments)
        {
            var content = await ReadSegmentAsync(segment, cancellation);
            for (int start = 0, end; start < content.Length; start = end + 1)
            {
                end = Array.IndexOf(content, (byte)'\n', start);
                yield return content[start..end];
            }
        }
    }

    /// <summary>The pictures of some generations. A picture may be listed more than once.</summary>
    public IAsyncEnumerable<PictureRecord> ReadPicturesAsync(
        IReadOnlyList<BackupManifest> generations,
        CancellationToken cancellation
    ) =>
        ReadPicturesAsync(
            new PartManifest(PicturesPart, 0, [.. ListSegments(generations, PicturesPart)]),
            cancellation
        );

    public IAsyncEnumerable<PictureRecord> ReadPicturesAsync(PartManifest part, CancellationToken cancellation) =>
        ReadLinesAsync(part, cancellation)
            .Select(line => JsonSerializer.Deserialize<PictureRecord>(line, JsonDefaults.Options)!);

    /// <summary>Writes a picture and returns its checksum.</summary>
    public async Task<string> WritePictureAsync(string id, byte[] content, CancellationToken cancellation)
    {
        await WriteFileAsync(GetPicturePath(id), content, cancellation);
        return Hash(content);
    }

    /// <summary>A picture's file.</summary>
    /// <exception cref="CommandException">It is missing or damaged.</exception>
    public async Task<byte[]> ReadPictureAsync(PictureRecord picture, CancellationToken cancellation) =>
        await FindPictureAsync(picture, cancellation)
        ?? throw new CommandException(
            $"The backup is damaged: {GetPicturePath(picture.Medium.Id)} is missing or has changed. "
                + "Use another copy of the backup, or back up again."
        );

    /// <summary>A picture's file, or null if it is missing or damaged.</summary>
    public async Task<byte[]?> FindPictureAsync(PictureRecord picture, CancellationToken cancellation)
    {
        try
        {
            var content = await File.ReadAllBytesAsync(GetPicturePath(picture.Medium.Id), cancellation);
            return Hash(content) == picture.Sha256 ? content : null;
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Reads every file and compares it with its checksum.</summary>
    /// <exception cref="CommandException">A file is missing or damaged.</exception>
    public async Task VerifyAsync(
        IReadOnlyList<BackupManifest> generations,
        ProgressLine progress,
        CancellationToken cancellation
    )
    {
        var (files, pictures) = (
            0,
            ReadPicturesAsync(generations, cancellation).DistinctBy(picture => picture.Medium.Id)
        );
        foreach (var segment in ListSegments(generations))
        {
            await ReadSegmentAsync(segment, cancellation);
            progress.Show($"{Output.Count(++files, "file")} checked");
        }
        await Parallel.ForEachAsync(pictures, cancellation, async (picture, stopping) =>
        {
            await ReadPictureAsync(picture, stopping);
            progress.Show($"{Output.Count(Interlocked.Increment(ref files), "file")} checked");
        });
        progress.Clear();
    }

    /// <summary>Deletes all but the newest generations, and then the files that no generation needs.</summary>
    public async Task PruneAsync(int keep, CancellationToken cancellation)
    {
        var all = await ListGenerationsAsync(cancellation);
        var kept = all.Take(keep).ToList();
        var used = ListSegments(kept).Select(GetSegmentPath).ToHashSet();
        var (pictures, isWhole) = await FindIntactAsync(kept, PicturesPart, cancellation);
        // A damaged list may name any picture.
        if (!isWhole)
            used.UnionWith(ListContentFiles().Where(file => !Path.HasExtension(file)));
        await foreach (var picture in ReadPicturesAsync(pictures, cancellation))
            used.Add(GetPicturePath(picture.Medium.Id));
        foreach (var old in all.Skip(keep))
            File.Delete(GetGenerationPath(old.Generation));
        foreach (var file in ListContentFiles().Where(file => !used.Contains(file)))
            File.Delete(file);
    }

    // Only files that are named after a hash, because the folder may also hold the operator's own.
    private IEnumerable<string> ListContentFiles() =>
        ContentFolders
            .Select(name => Path.Combine(path, name))
            .Where(Directory.Exists)
            .SelectMany(folder => Directory.GetDirectories(folder, "??"))
            .SelectMany(Directory.GetFiles)
            .Where(file => Path.GetFileName(file).TakeWhile(char.IsAsciiHexDigitLower).Count() >= 32);

    private static IEnumerable<string> ListSegments(IReadOnlyList<BackupManifest> generations, string? name = null) =>
        generations
            .SelectMany(manifest => manifest.Parts)
            .Where(part => name is null || part.Name == name)
            .SelectMany(part => part.Segments)
            .Distinct();

    private async Task WriteFileAsync(string file, byte[] content, CancellationToken cancellation)
    {
        await PrivateFiles.WriteAsync(file, content, cancellation);
        Interlocked.Add(ref writtenBytes, content.Length);
    }

    private static string ComputeChecksum(BackupManifest manifest) =>
        Hash(Encoding.UTF8.GetBytes(JsonSerializer.Serialize(manifest with { Checksum = "" }, JsonDefaults.Options)));

    // Shells and scripts often reduce the two slashes to one. A single letter is a Windows drive.
    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9+.-]+:[/\\]|..://", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex UrlScheme();

    private static string Hash(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));
}
