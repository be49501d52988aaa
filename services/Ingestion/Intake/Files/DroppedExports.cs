using System.Collections.Concurrent;
using System.Threading.Channels;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;

namespace Broadsheet.Ingestion.Intake.Files;

/// <summary>Sets aside the dropped exports of WordPress and Ghost, so that news does not wait for them.</summary>
internal sealed class DroppedExports
{
    private readonly Channel<(FileInfo File, SourcePolicy Policy)> queue = Channel.CreateUnbounded<(
        FileInfo,
        SourcePolicy
    )>();
    private readonly ConcurrentDictionary<string, bool> taken = [];

    /// <summary>Whether no export waits or is being imported.</summary>
    public bool IsEmpty => taken.IsEmpty;

    /// <summary>Whether a folder holds WordPress' or Ghost's uploads, and not an agency's service.</summary>
    public static bool IsMediaFolder(DirectoryInfo folder) =>
        folder.Name == "wp-content"
        || folder.Name == "content"
            && new DirectoryInfo(Path.Combine(folder.FullName, "images")) is { Exists: true } images
            && images.EnumerateDirectories().Any(year => year.Name.Length == 4 && year.Name.All(char.IsAsciiDigit));

    /// <summary>Queues a file if it is an export. False for any other file.</summary>
    public bool TryTake(FileInfo file, SourcePolicy policy) =>
        taken.ContainsKey(file.FullName)
        || IsExport(file) && taken.TryAdd(file.FullName, true) && queue.Writer.TryWrite((file, policy));

    public IAsyncEnumerable<(FileInfo File, SourcePolicy Policy)> ReadAllAsync(CancellationToken cancellation) =>
        queue.Reader.ReadAllAsync(cancellation);

    /// <summary>Lets a file of this name be taken again.</summary>
    public void Release(FileInfo file) => taken.TryRemove(file.FullName, out _);

    private static bool IsExport(FileInfo file)
    {
        if (file.Extension.ToLowerInvariant() is not (".xml" or ".json" or ".wxr"))
            return false;
        try
        {
            using var content = file.OpenRead();
            var start = new byte[Math.Min(content.Length, Archive.DetectionBytes)];
            var count = content.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
            return Archive.Detect(start.AsSpan(0, count)) is not null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The reader of documents reports a file that is in use.
            return false;
        }
    }
}
