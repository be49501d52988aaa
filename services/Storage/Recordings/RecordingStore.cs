using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.S3;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>Stores video and audio files without transcoding. New ones go to S3 if the site has a bucket.</summary>
internal sealed class RecordingStore(
    DocumentCollection<StoredRecording> recordings,
    DocumentCollection<LooseChunks> loose,
    IChunkStore local,
    TimeProvider time,
    S3Bucket? bucket = null
)
{
    // Longer than any upload.
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromDays(1);

    public Task<StoredRecording?> FindAsync(string id, CancellationToken cancellation) =>
        recordings.FindAsync(id, cancellation);

    public ChunkStream Open(StoredRecording stored) => new(GetChunks(stored.IsInS3), stored.File, stored.Facts.Size);

    /// <summary>Stores a file while it arrives. The same file again changes nothing.</summary>
    public async Task<Result<Recording>> SaveAsync(Stream content, CancellationToken cancellation)
    {
        var first = await ReadChunkAsync(content, cancellation);
        if (!Mp4Reader.Detect(first) && !WebmReader.Detect(first) && !Mp3Reader.Detect(first))
            return new Problem(
                "The file is not MP4, WebM or MP3. Export it in one of these formats; the site does not convert it.",
                StatusCodes.Status415UnsupportedMediaType
            );
        DocumentQuery abandoned = new((nameof(LooseChunks.Since), Comparison.Less, time.Now() - AbandonedAfter));
        foreach (var old in await loose.ListAsync(abandoned, cancellation))
            await ReleaseAsync(old);
        var upload = new LooseChunks(Guid.NewGuid().ToString("N"), bucket is not null, time.Now());
        await loose.SetAsync(upload, cancellation);
        try
        {
            var read = await WriteAsync(upload, first, content, cancellation);
            if (read.Ok)
                await recordings.UpsertAsync(
                    read.Value.Id,
                    known => known ?? new(read.Value.Id, read.Value, upload.Id, upload.IsInS3),
                    cancellation
                );
            return read;
        }
        finally
        {
            await ReleaseAsync(upload);
        }
    }

    /// <summary>Deletes a recording. Returns whether it was stored.</summary>
    public async Task<bool> DeleteAsync(string id, CancellationToken cancellation)
    {
        if (await FindAsync(id, cancellation) is not { } stored)
            return false;
        var chunks = new LooseChunks(stored.File, stored.IsInS3, time.Now());
        await loose.SetAsync(chunks, cancellation);
        await recordings.RemoveAsync(id, cancellation);
        await ReleaseAsync(chunks);
        return true;
    }

    /// <summary>Writes one chunk of a backup. They come in any order.</summary>
    public async Task RestoreAsync(Recording facts, int index, byte[] content, CancellationToken cancellation)
    {
        var stored = await recordings.UpsertAsync(
            facts.Id,
            known => known ?? new(facts.Id, facts, Guid.NewGuid().ToString("N"), bucket is not null),
            cancellation
        );
        await GetChunks(stored!.IsInS3).WriteAsync(stored.File, index, content, cancellation);
    }

    private async Task<Result<Recording>> WriteAsync(
        LooseChunks upload,
        byte[] first,
        Stream rest,
        CancellationToken cancellation
    )
    {
        var (chunks, size) = (GetChunks(upload.IsInS3), 0L);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        for (var (chunk, index) = (first, 0); chunk.Length > 0; chunk = await ReadChunkAsync(rest, cancellation))
        {
            if ((size += chunk.Length) > Recording.MaxBytes)
                return Recording.TooLarge;
            hash.AppendData(chunk);
            await chunks.WriteAsync(upload.Id, index++, chunk, cancellation);
        }
        var id = Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16);
        await using var file = new ChunkStream(chunks, upload.Id, size);
        return Mp4Reader.Detect(first) ? await Mp4Reader.ReadAsync(id, file, cancellation)
            : WebmReader.Detect(first) ? WebmReader.Read(id, first, size)
            : await Mp3Reader.ReadAsync(id, file, cancellation);
    }

    // Deletes the chunks unless a recording has them. Not cancelled with the request, whose end is often the reason.
    private async Task ReleaseAsync(LooseChunks chunks)
    {
        DocumentQuery owner = new((nameof(StoredRecording.File), Comparison.Equal, chunks.Id));
        if (await recordings.CountAsync(owner, CancellationToken.None) == 0)
            await GetChunks(chunks.IsInS3).DeleteAsync(chunks.Id, CancellationToken.None);
        await loose.RemoveAsync(chunks.Id, CancellationToken.None);
    }

    private IChunkStore GetChunks(bool isInS3)
    {
        const string Unset = "This site has recordings in S3, but ConnectionStrings__S3 is not set. Set it again.";
        return isInS3 ? new S3ChunkStore(bucket ?? throw new S3Exception(Unset, Unset)) : local;
    }

    private static async Task<byte[]> ReadChunkAsync(Stream content, CancellationToken cancellation)
    {
        var chunk = new byte[IChunkStore.ChunkBytes];
        var read = await content.ReadAtLeastAsync(chunk, chunk.Length, throwOnEndOfStream: false, cancellation);
        return read == chunk.Length ? chunk : chunk[..read];
    }
}
