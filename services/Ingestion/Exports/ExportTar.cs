using System.Formats.Tar;
using Broadsheet.Ingestion.Imports;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Writes the files of an export as a tar stream with one folder.</summary>
/// <param name="output">The response's body.</param>
/// <param name="folder">Name of the folder.</param>
/// <param name="dataFolder">The place for temporary files.</param>
/// <param name="time">Dates the files.</param>
internal sealed class ExportTar(Stream output, string folder, string dataFolder, TimeProvider time) : IDisposable
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

#pragma warning disable CA2213 // Disposing it writes the end of the archive, which a failed export must not have.
    private readonly TarWriter writer = new(output, leaveOpen: true);
#pragma warning restore CA2213
    private readonly SemaphoreSlim turn = new(1);
    private bool hasFolder;

    /// <summary>A file without a name, which is gone when it is disposed or the process ends.</summary>
    public Stream CreateTemporary() => ExportFile.Create(dataFolder);

    /// <summary>Adds a file with the rest of a stream, which must know its length.</summary>
    public async Task AddAsync(string name, Stream content, CancellationToken cancellation)
    {
        await turn.WaitAsync(cancellation);
        try
        {
            if (!hasFolder)
                await WriteFolderAsync(cancellation);
            var entry = new PaxTarEntry(TarEntryType.RegularFile, $"{folder}/{name}")
            {
                DataStream = content,
                ModificationTime = time.GetUtcNow(),
            };
            await writer.WriteEntryAsync(entry, cancellation);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Adds a file whose length is known only when a function has written it.</summary>
    public async Task AddAsync(string name, Func<Stream, Task> write, CancellationToken cancellation)
    {
        await using var content = CreateTemporary();
        await write(content);
        content.Position = 0;
        await AddAsync(name, content, cancellation);
    }

    /// <summary>Repeats the folder's entry, because proxies close a connection on which nothing comes.</summary>
    public async Task KeepAliveAsync(CancellationToken cancellation)
    {
        if (!await turn.WaitAsync(0, cancellation))
            return;
        try
        {
            await WriteFolderAsync(cancellation);
        }
        finally
        {
            turn.Release();
        }
    }

    /// <summary>Writes the end of the archive.</summary>
    public ValueTask CompleteAsync() => writer.DisposeAsync();

    public void Dispose() => turn.Dispose();

    // The folder has readers' addresses and unpublished texts.
    private Task WriteFolderAsync(CancellationToken cancellation)
    {
        hasFolder = true;
        var entry = new PaxTarEntry(TarEntryType.Directory, folder + "/")
        {
            Mode = OwnerOnly,
            ModificationTime = time.GetUtcNow(),
        };
        return writer.WriteEntryAsync(entry, cancellation);
    }
}
