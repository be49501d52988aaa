using System.Collections.Concurrent;
using System.Formats.Tar;

namespace Broadsheet.Commands.Backup.Targets;

/// <summary>Writes one new backup into a tar stream, below one folder that only its owner can read.</summary>
internal sealed class TarTarget(TarWriter tar, string folder) : IBackupTarget, IAsyncDisposable
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly ConcurrentDictionary<string, byte[]> kept = new();
    private readonly SemaphoreSlim writing = new(1);
    private bool hasFolder;

    public bool IsRemote => false;

    /// <summary>Whether the segments that are written now stay in memory, because the run reads them again.</summary>
    public bool KeepsSegments { get; set; }

    public string Locate(string name) => $"{folder}/{name}";

    public Task<byte[]?> ReadAsync(string name, CancellationToken cancellation) =>
        Task.FromResult(kept.GetValueOrDefault(name));

    public async Task WriteAsync(string name, byte[] content, CancellationToken cancellation)
    {
        if (Path.GetExtension(name) is var extension && (extension == ".json" || (extension == ".gz" && KeepsSegments)))
            kept[name] = content;
        await WriteEntryAsync(name, new MemoryStream(content), cancellation);
    }

    // A new backup has no expired files.
    public Task DeleteAsync(string name, CancellationToken cancellation) => throw new NotSupportedException();

    public Task<List<TargetFile>> ListAsync(string folder, CancellationToken cancellation) =>
        Task.FromResult<List<TargetFile>>([]);

    public Task<IAsyncDisposable> LockAsync(CancellationToken cancellation) => Task.FromResult<IAsyncDisposable>(this);

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private async Task WriteEntryAsync(string name, Stream content, CancellationToken cancellation)
    {
        await writing.WaitAsync(cancellation);
        try
        {
            if (!hasFolder)
                await tar.WriteEntryAsync(
                    new GnuTarEntry(TarEntryType.Directory, folder + "/")
                    {
                        Mode = ReadWrite | UnixFileMode.UserExecute,
                    },
                    cancellation
                );
            hasFolder = true;
            await tar.WriteEntryAsync(
                new GnuTarEntry(TarEntryType.RegularFile, Locate(name)) { Mode = ReadWrite, DataStream = content },
                cancellation
            );
        }
        finally
        {
            writing.Release();
        }
    }
}
