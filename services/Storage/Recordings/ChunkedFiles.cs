using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.S3;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>Writes, opens and deletes files in chunks, and deletes chunks that no recording has.</summary>
internal sealed class ChunkedFiles(
    RecordingCollections recordings,
    DocumentCollection<LooseChunks> loose,
    IChunkStore local,
    TimeProvider time,
    S3Bucket? bucket = null,
    DiskSpaceMonitor? disk = null
)
{
    /// <summary>Time after which loose chunks are deleted. It is longer than any upload in one request.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    public static readonly TimeSpan SweepInterval = TimeSpan.FromMinutes(1);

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
        // An original is retained before it leaves the waiting ones, so this order cannot miss both.
        var owner = await FindOwnerAsync(chunks.Id, CancellationToken.None);
        DocumentQuery<StoredRecording> query = new(StoredRecording.ByFile.Is(chunks.Id));
        if (await recordings.Retained.CountAsync(query, CancellationToken.None) == 0)
        {
            var store = GetStore(chunks.IsInS3);
            await store.DeleteAsync(OriginalChunks.GetName(chunks.Id), CancellationToken.None);
            if (owner is null)
                await store.DeleteAsync(chunks.Id, CancellationToken.None);
        }
        await loose.RemoveAsync(chunks.Id, CancellationToken.None);
    }

    public async Task<StoredRecording?> FindOwnerAsync(string file, CancellationToken cancellation)
    {
        DocumentQuery<StoredRecording> query = new(StoredRecording.ByFile.Is(file));
        return (await recordings.Published.ListAsync(query, cancellation)).SingleOrDefault()
            ?? (await recordings.Originals.ListAsync(query, cancellation)).SingleOrDefault();
    }

    public ChunkStream Open(StoredRecording stored) => new(GetStore(stored.IsInS3), stored.File, stored.Facts.Size);

    public ChunkStream Open(LooseChunks file, long size) => new(GetStore(file.IsInS3), file.Id, size);

    /// <summary>Stores a file while it arrives. Returns its id and size, or null if it is too large.</summary>
    public async Task<(string Id, long Size)?> WriteAsync(
        LooseChunks file,
        byte[] first,
        Stream rest,
        CancellationToken cancellation
    )
    {
        var size = 0L;
        var index = 0;
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        for (var chunk = first; chunk.Length > 0; chunk = await ReadChunkAsync(rest, cancellation))
        {
            size += chunk.Length;
            if (size > Recording.MaxBytes)
                return null;
            // One file can be larger than all the space that was free when it began.
            disk?.RequireRoom(WritePriority.Normal);
            hash.AppendData(chunk);
            await GetStore(file.IsInS3).WriteAsync(file.Id, index++, chunk, cancellation);
        }
        return (Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16), size);
    }

    /// <summary>Deletes a file with its chunks. Returns whether it was stored.</summary>
    public async Task<bool> DeleteAsync(
        DocumentCollection<StoredRecording> collection,
        string key,
        CancellationToken cancellation
    )
    {
        if (await collection.FindAsync(key, cancellation) is not { } stored)
            return false;
        // Dated back, so that the sweep soon repeats a deletion that an outage interrupts.
        var chunks = new LooseChunks(stored.File, stored.IsInS3, time.Now() - Lifetime + SweepInterval);
        await loose.SetAsync(chunks, cancellation);
        await collection.RemoveAsync(key, cancellation);
        await ReleaseAsync(chunks);
        return true;
    }

    public async Task DeleteAbandonedAsync(CancellationToken cancellation)
    {
        DocumentQuery<LooseChunks> abandoned = new(LooseChunks.BySince.LessThan(time.Now() - Lifetime));
        foreach (var old in await loose.ListAsync(abandoned, cancellation))
            await ReleaseAsync(old);
    }
}
