using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.S3;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>Chooses the store of a file's chunks, and deletes chunks that no recording has.</summary>
internal sealed class ChunkedFiles(
    DocumentCollection<StoredRecording> recordings,
    DocumentCollection<LooseChunks> loose,
    IChunkStore local,
    TimeProvider time,
    S3Bucket? bucket = null
)
{
    /// <summary>Time after which loose chunks are deleted. It is longer than any upload in one request.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    /// <summary>Whether new files go to S3.</summary>
    public bool UsesS3 => bucket is not null;

    public static async Task<byte[]> ReadChunkAsync(Stream content, CancellationToken cancellation)
    {
        var chunk = new byte[IChunkStore.ChunkBytes];
        var read = await content.ReadAtLeastAsync(chunk, chunk.Length, throwOnEndOfStream: false, cancellation);
        return read == chunk.Length ? chunk : chunk[..read];
    }

    public IChunkStore GetStore(bool isInS3)
    {
        const string Unset = "This site has recordings in S3, but ConnectionStrings__S3 is not set. Set it again.";
        return isInS3 ? new S3ChunkStore(bucket ?? throw new S3Exception(Unset, Unset)) : local;
    }

    /// <summary>Records a new file before its first chunk is written.</summary>
    public async Task<LooseChunks> BeginAsync(long? size, CancellationToken cancellation)
    {
        var file = new LooseChunks(RandomNumberGenerator.GetHexString(32, lowercase: true), UsesS3, time.Now())
        {
            Size = size,
        };
        await loose.SetAsync(file, cancellation);
        return file;
    }

    /// <summary>Deletes the chunks unless a recording has them. The end of a request is often the reason.</summary>
    public async Task ReleaseAsync(LooseChunks chunks)
    {
        if (await FindOwnerAsync(chunks.Id, CancellationToken.None) is null)
            await GetStore(chunks.IsInS3).DeleteAsync(chunks.Id, CancellationToken.None);
        await loose.RemoveAsync(chunks.Id, CancellationToken.None);
    }

    public async Task<StoredRecording?> FindOwnerAsync(string file, CancellationToken cancellation) =>
        await recordings.ListAsync(new(StoredRecording.ByFile.Is(file)), cancellation) is [var owner, ..]
            ? owner
            : null;

    public async Task DeleteAbandonedAsync(CancellationToken cancellation)
    {
        DocumentQuery<LooseChunks> abandoned = new(LooseChunks.BySince.LessThan(time.Now() - Lifetime));
        foreach (var old in await loose.ListAsync(abandoned, cancellation))
            await ReleaseAsync(old);
    }
}
