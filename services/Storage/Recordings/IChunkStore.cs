namespace Broadsheet.Storage.Recordings;

/// <summary>
/// Stores a large file in numbered chunks. So no process holds it in memory, a range costs only its chunks, and every
/// store and the backup need nothing but small reads and writes.
/// </summary>
internal interface IChunkStore
{
    /// <summary>Size of every chunk but a file's last. It is part of the stored format.</summary>
    const int ChunkBytes = 1 << 20;

    /// <summary>Writes a chunk, or replaces it. It is on disk when this returns.</summary>
    Task WriteAsync(string file, int index, byte[] content, CancellationToken cancellation);

    /// <summary>A chunk, or null if it is not stored.</summary>
    Task<byte[]?> ReadAsync(string file, int index, CancellationToken cancellation);

    /// <summary>Whether a file has its chunks. A store that cannot look at each cheaply reads the last.</summary>
    async Task<bool> HasChunksAsync(string file, int count, CancellationToken cancellation) =>
        count == 0 || await ReadAsync(file, count - 1, cancellation) is not null;

    /// <summary>Deletes all chunks of a file.</summary>
    Task DeleteAsync(string file, CancellationToken cancellation);
}
