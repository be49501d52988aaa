using Broadsheet.S3;

namespace Broadsheet.Storage.Recordings;

/// <summary>Stores chunks as the objects <c>recordings/{file}/{index}</c>.</summary>
internal sealed class S3ChunkStore(S3Bucket bucket) : IChunkStore
{
    public Task WriteAsync(string file, int index, byte[] content, CancellationToken cancellation) =>
        bucket.WriteAsync(GetName(file, index), content, cancellation);

    public Task<byte[]?> ReadAsync(string file, int index, CancellationToken cancellation) =>
        bucket.ReadAsync(GetName(file, index), cancellation);

    public async Task<bool> HasChunksAsync(string file, int count, CancellationToken cancellation) =>
        (await bucket.ListAsync($"recordings/{file}/", cancellation)).Count >= count;

    public async Task DeleteAsync(string file, CancellationToken cancellation) =>
        await Parallel.ForEachAsync(
            await bucket.ListAsync($"recordings/{file}/", cancellation),
            new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = cancellation },
            async (entry, stopping) => await bucket.DeleteAsync(entry.Name, stopping)
        );

    private static string GetName(string file, int index) => $"recordings/{file}/{index:D5}";
}
