namespace Broadsheet.Storage.Recordings;

/// <summary>
/// The chunks of a file that is scrubbed in place. Each is set aside before its first change, so the original takes
/// only the room of those that differ.
/// </summary>
/// <param name="chunks">The store of the file.</param>
/// <param name="readsOriginal">Whether reads return the chunks as they were uploaded.</param>
internal sealed class OriginalChunks(IChunkStore chunks, bool readsOriginal) : IChunkStore
{
    /// <summary>The name of the chunks that were set aside.</summary>
    public static string GetName(string file) => file + "-original";

    public async Task WriteAsync(string file, int index, byte[] content, CancellationToken cancellation)
    {
        // In this order, a chunk that another process has changed meanwhile is never taken for the original.
        var present = await chunks.ReadAsync(file, index, cancellation);
        if (present is not null && await chunks.ReadAsync(GetName(file), index, cancellation) is null)
            await chunks.WriteAsync(GetName(file), index, present, cancellation);
        await chunks.WriteAsync(file, index, content, cancellation);
    }

    public async Task<byte[]?> ReadAsync(string file, int index, CancellationToken cancellation)
    {
        var original = readsOriginal ? await chunks.ReadAsync(GetName(file), index, cancellation) : null;
        return original ?? await chunks.ReadAsync(file, index, cancellation);
    }

    public async Task DeleteAsync(string file, CancellationToken cancellation)
    {
        await chunks.DeleteAsync(GetName(file), cancellation);
        await chunks.DeleteAsync(file, cancellation);
    }
}
