using System.IO.Compression;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text.Json;
using Broadsheet.Commands.Backup.Targets;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Backup;

/// <summary>
/// The files of a backup, on a disk or in S3. All generations share <c>records/{hash}.gz</c> and <c>pictures/{id}</c>.
/// </summary>
internal sealed class BackupFolder(IBackupTarget target)
{
    /// <summary>The part that lists the pictures.</summary>
    public const string PicturesPart = BackupPartNames.Pictures;

    // A routine run checks so many segments of each part, and so many pictures.
    private const int SampledSegments = 3;
    private const int SampledPictures = 32;

    private static readonly string[] ContentFolders = ["records", "pictures"];

    // Length of each file by name, as the run found them.
    private Dictionary<string, long> found = [];
    private long writtenBytes;

    public BackupFolder(string location)
        : this(BackupTarget.Open(location)) { }

    public BackupGenerations Generations { get; } = new(target);

    /// <summary>Number of bytes written to the target.</summary>
    public long WrittenBytes => writtenBytes;

    private static string GetPictureName(string id) => $"pictures/{id[..2]}/{id}";

    private static string GetSegmentName(string hash) => $"records/{hash[..2]}/{hash}.gz";

    /// <inheritdoc cref="IBackupTarget.LockAsync" />
    public Task<IAsyncDisposable> LockAsync(CancellationToken cancellation) => target.LockAsync(cancellation);

    /// <summary>Finds the files that a run can reuse. Call it with the lock.</summary>
    /// <param name="previous">The newest generation.</param>
    /// <param name="listsFiles">Whether to list the target, or else to trust that it has those segments.</param>
    /// <param name="cancellation">Ends the listing.</param>
    public async Task BeginWritingAsync(BackupManifest? previous, bool listsFiles, CancellationToken cancellation)
    {
        found = listsFiles
            ? await ListContentAsync(cancellation)
            : ListSegments([previous!]).ToDictionary(GetSegmentName, _ => 0L);
        // Files of format 1 were readable for everyone.
        if (previous is null or { Format: 1 } && target is FolderTarget local)
            local.RestrictAccess(
                previous is null ? [] : [.. found.Keys],
                [BackupGenerations.NewestName, BackupGenerations.Folder, BackupMarks.FileName, .. ContentFolders]
            );
    }

    /// <inheritdoc cref="BackupGenerations.FindNewestAsync" />
    public Task<BackupManifest?> ReadManifestAsync(CancellationToken cancellation) =>
        Generations.FindNewestAsync(cancellation);

    /// <summary>Adds a generation and makes it the newest.</summary>
    public async Task WriteManifestAsync(BackupManifest manifest, CancellationToken cancellation) =>
        Interlocked.Add(ref writtenBytes, await Generations.AddAsync(manifest, cancellation));

    /// <summary>The marks of the last run; null if they are missing or unreadable.</summary>
    public async Task<BackupMarks?> ReadMarksAsync(CancellationToken cancellation)
    {
        try
        {
            return await target.ReadAsync(BackupMarks.FileName, cancellation) is { } json
                ? JsonSerializer.Deserialize<BackupMarks>(json, JsonDefaults.Options)
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public Task WriteMarksAsync(BackupMarks marks, CancellationToken cancellation) =>
        WriteFileAsync(
            BackupMarks.FileName,
            JsonSerializer.SerializeToUtf8Bytes(marks, JsonDefaults.Options),
            cancellation
        );

    /// <summary>Whether some files of these parts, chosen at random, are intact. A remote target is trusted.</summary>
    public async Task<bool> CheckSampleAsync(
        BackupManifest manifest,
        IEnumerable<string> parts,
        CancellationToken cancellation
    )
    {
        foreach (var part in target.IsRemote ? [] : parts)
        {
            var damaged = new List<string>();
            var lines = ReadLinesAsync(
                ListSegments([manifest], part).Shuffle().Take(SampledSegments),
                damaged,
                cancellation
            );
            var pictures = await lines.Where(_ => part == PicturesPart).ToListAsync(cancellation);
            if (damaged.Count > 0)
                return false;
            foreach (var line in pictures.Shuffle().Take(SampledPictures))
                if (await FindPictureAsync(ParsePicture(line), cancellation) is null)
                    return false;
        }
        return true;
    }

    /// <summary>Writes a segment unless it is there and intact, and returns its name.</summary>
    public async Task<string> WriteSegmentAsync(byte[] content, CancellationToken cancellation)
    {
        var hash = Hash(content);
        if (
            found.ContainsKey(GetSegmentName(hash))
            && (target.IsRemote || await FindSegmentAsync(hash, cancellation) is not null)
        )
            return hash;
        using var compressed = new MemoryStream();
        await using (var gzip = new GZipStream(compressed, CompressionLevel.Fastest, leaveOpen: true))
            await gzip.WriteAsync(content, cancellation);
        await WriteFileAsync(GetSegmentName(hash), compressed.ToArray(), cancellation);
        return hash;
    }

    private async Task<byte[]?> FindSegmentAsync(string hash, CancellationToken cancellation)
    {
        try
        {
            using var file = new MemoryStream(await target.ReadAsync(GetSegmentName(hash), cancellation) ?? []);
            await using var gzip = new GZipStream(file, CompressionMode.Decompress);
            using var content = new MemoryStream();
            await gzip.CopyToAsync(content, cancellation);
            return Hash(content.ToArray()) == hash ? content.ToArray() : null;
        }
        catch (Exception exception) when (exception is IOException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>The records of a part as lines.</summary>
    /// <exception cref="CommandException">A segment is missing or damaged.</exception>
    public IAsyncEnumerable<byte[]> ReadLinesAsync(PartManifest part, CancellationToken cancellation) =>
        ReadLinesAsync(part.Segments, null, cancellation);

    /// <summary>The records of some segments as lines.</summary>
    /// <param name="segments">Names of the segments.</param>
    /// <param name="damaged">Collects those that are missing or damaged; if null, such a segment is an error.</param>
    /// <param name="cancellation">Ends the reading.</param>
    public async IAsyncEnumerable<byte[]> ReadLinesAsync(
        IEnumerable<string> segments,
        List<string>? damaged,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        foreach (var segment in segments)
        {
            var content = await FindSegmentAsync(segment, cancellation);
            if (content is null)
                (damaged ?? throw CreateDamageError(GetSegmentName(segment))).Add(segment);
            for (int start = 0, end; start < content?.Length; start = end + 1)
            {
                end = Array.IndexOf(content, (byte)'\n', start);
                yield return content[start..end];
            }
        }
    }

    /// <summary>The pictures of some generations. A picture may be listed more than once.</summary>
    public IAsyncEnumerable<PictureRecord> ReadPicturesAsync(
        IReadOnlyList<BackupManifest> generations,
        List<string>? damaged,
        CancellationToken cancellation
    ) => ReadLinesAsync(ListSegments(generations, PicturesPart), damaged, cancellation).Select(ParsePicture);

    private static PictureRecord ParsePicture(byte[] line) =>
        JsonSerializer.Deserialize<PictureRecord>(line, JsonDefaults.Options)!;

    /// <summary>Writes a picture and returns its checksum.</summary>
    public async Task<string> WritePictureAsync(string id, byte[] content, CancellationToken cancellation)
    {
        await WriteFileAsync(GetPictureName(id), content, cancellation);
        return Hash(content);
    }

    /// <summary>A picture's file.</summary>
    /// <exception cref="CommandException">It is missing or damaged.</exception>
    public async Task<byte[]> ReadPictureAsync(PictureRecord picture, CancellationToken cancellation) =>
        await FindPictureAsync(picture, cancellation) ?? throw CreateDamageError(GetPictureName(picture.Medium.Id));

    /// <summary>Whether a picture's file can be reused.</summary>
    public async Task<bool> HasPictureAsync(PictureRecord picture, CancellationToken cancellation) =>
        found.GetValueOrDefault(GetPictureName(picture.Medium.Id)) == picture.Bytes
        && (target.IsRemote || await FindPictureAsync(picture, cancellation) is not null);

    private async Task<byte[]?> FindPictureAsync(PictureRecord picture, CancellationToken cancellation)
    {
        try
        {
            var content = await target.ReadAsync(GetPictureName(picture.Medium.Id), cancellation);
            return content is not null && Hash(content) == picture.Sha256 ? content : null;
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
        var files = 0;
        foreach (var segment in ListSegments(generations))
        {
            _ = await FindSegmentAsync(segment, cancellation) ?? throw CreateDamageError(GetSegmentName(segment));
            progress.Show($"{Output.Count(++files, "file")} checked");
        }
        var pictures = ReadPicturesAsync(generations, null, cancellation).DistinctBy(picture => picture.Medium.Id);
        await Parallel.ForEachAsync(pictures, cancellation, async (picture, stopping) =>
        {
            await ReadPictureAsync(picture, stopping);
            progress.Show($"{Output.Count(Interlocked.Increment(ref files), "file")} checked");
        });
        progress.Clear();
    }

    /// <summary>Deletes all but the newest generations, and then the files that no generation needs.</summary>
    /// <param name="keep">Number of generations to keep.</param>
    /// <param name="listsFiles">Whether to look at all files, and so also find those of interrupted runs.</param>
    /// <param name="showProgress">Gets the progress.</param>
    /// <param name="cancellation">Ends the work.</param>
    public async Task PruneAsync(int keep, bool listsFiles, Action<string> showProgress, CancellationToken cancellation)
    {
        var all = await Generations.ListAsync(cancellation);
        var (kept, expired) = (all.Take(keep).ToList(), all.Skip(keep).ToList());
        var unused = listsFiles ? (await ListContentAsync(cancellation)).Keys.ToHashSet() : [];
        var lists = ListSegments(kept, PicturesPart).ToList();
        var oldLists = ListSegments(expired, PicturesPart).ToList();
        await foreach (var line in ReadLinesAsync(oldLists.Except(lists), [], cancellation))
            unused.Add(GetPictureName(ParsePicture(line).Medium.Id));
        unused.UnionWith(ListSegments(expired).Select(GetSegmentName));
        unused.ExceptWith(ListSegments(kept).Select(GetSegmentName));
        // The pictures of an expired list are usually all in the lists that replaced it, so those are read first.
        var (damaged, pictures) = (new List<string>(), unused.Count(name => !Path.HasExtension(name)));
        var replacements = ListSegments([kept[^1]], PicturesPart).Except(oldLists);
        await foreach (var line in ReadLinesAsync(pictures > 0 ? replacements.Union(lists) : [], damaged, cancellation))
        {
            if (unused.Remove(GetPictureName(ParsePicture(line).Medium.Id)) && --pictures == 0)
                break;
            showProgress("Looking for expired files");
        }
        // A damaged list may name any picture.
        if (damaged.Count > 0)
            unused.RemoveWhere(name => !Path.HasExtension(name));
        foreach (var old in expired)
            await Generations.RemoveAsync(old, cancellation);
        foreach (var (index, name) in unused.Index())
        {
            await target.DeleteAsync(name, cancellation);
            showProgress($"{Output.Count(index + 1, "expired file")} deleted");
        }
    }

    /// <summary>The segments of some generations, each once; of one part if it is named.</summary>
    public static IEnumerable<string> ListSegments(IReadOnlyList<BackupManifest> generations, string? name = null) =>
        generations
            .SelectMany(manifest => manifest.Parts)
            .Where(part => name is null || part.Name == name)
            .SelectMany(part => part.Segments)
            .Distinct();

    // Only files that are named after a hash, because the target may also hold the operator's own.
    private async Task<Dictionary<string, long>> ListContentAsync(CancellationToken cancellation) =>
        (await Task.WhenAll(ContentFolders.Select(folder => target.ListAsync(folder, cancellation))))
            .SelectMany(files => files)
            .Where(file =>
                file.Name.Split('/') is [_, { Length: 2 }, var name]
                && name.TakeWhile(char.IsAsciiHexDigitLower).Count() >= 32
            )
            .ToDictionary(file => file.Name, file => file.Bytes);

    private async Task WriteFileAsync(string name, byte[] content, CancellationToken cancellation)
    {
        await target.WriteAsync(name, content, cancellation);
        Interlocked.Add(ref writtenBytes, content.Length);
    }

    private CommandException CreateDamageError(string name) =>
        new(
            $"The backup is damaged: {target.Locate(name)} is missing or has changed. Restore another generation or "
                + $"copy, or {(target.IsRemote ? "delete that object and " : "")}back up again."
        );

    private static string Hash(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(content));
}
