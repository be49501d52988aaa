using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Recordings;

/// <summary>
/// Stores video and audio files and documents as they are. New ones go to S3 if the site has a bucket. A parameter
/// <c>document</c> is the name of a file that must be a document; null for one that must be a recording.
/// </summary>
internal sealed class RecordingStore(
    DocumentCollection<StoredRecording> recordings,
    DocumentCollection<LooseChunks> loose,
    ChunkedFiles files,
    UploadStore uploads,
    TimeProvider time
)
{
    private static readonly Problem Unsupported = new(
        "The file is not MP4, WebM or MP3. Export it in one of these formats; the site does not convert it.",
        StatusCodes.Status415UnsupportedMediaType
    );

    public Task<StoredRecording?> FindAsync(string id, CancellationToken cancellation) =>
        recordings.FindAsync(id, cancellation);

    public ChunkStream Open(StoredRecording stored) =>
        new(files.GetStore(stored.IsInS3), stored.File, stored.Facts.Size);

    /// <summary>Stores a file while it arrives. The same file again changes nothing.</summary>
    public async Task<Result<Recording>> SaveAsync(Stream content, string? document, CancellationToken cancellation)
    {
        var first = await ChunkedFiles.ReadChunkAsync(content, cancellation);
        if (CheckStart(first, document) is { } problem)
            return problem;
        var upload = await files.BeginAsync(null, cancellation);
        try
        {
            return await KeepAsync(
                upload,
                await WriteAsync(upload, document, first, content, cancellation),
                cancellation
            );
        }
        finally
        {
            await files.ReleaseAsync(upload);
        }
    }

    /// <summary>Makes a recording of a file that was sent in parts. Its chunks stay where they are.</summary>
    public async Task<Result<Recording>> SaveUploadAsync(
        string uploadId,
        string? document,
        CancellationToken cancellation
    )
    {
        // The response to an earlier request may have been lost.
        if (await files.FindOwnerAsync(uploadId, cancellation) is { } saved)
            return saved.Facts;
        var found = await uploads.FindCompleteAsync(uploadId, cancellation);
        if (found.Value is not { } upload)
            return found.Problem!;
        var id = Convert.ToHexStringLower(upload.Digest, 0, 16);
        var first = (await files.GetStore(upload.IsInS3).ReadAsync(upload.Id, 0, cancellation))!;
        var read = CheckStart(first, document)
            ?? await ReadFactsAsync(id, upload, document, first, upload.Received, cancellation);
        await KeepAsync(upload, read, cancellation);
        // Not after an exception, so that an outage costs no second upload.
        await files.ReleaseAsync(upload);
        return read;
    }

    /// <summary>Deletes a recording. Returns whether it was stored.</summary>
    public async Task<bool> DeleteAsync(string id, CancellationToken cancellation)
    {
        if (await FindAsync(id, cancellation) is not { } stored)
            return false;
        var chunks = new LooseChunks(stored.File, stored.IsInS3, time.Now());
        await loose.SetAsync(chunks, cancellation);
        await recordings.RemoveAsync(id, cancellation);
        await files.ReleaseAsync(chunks);
        return true;
    }

    /// <summary>Writes one chunk of a backup. They come in any order.</summary>
    public async Task RestoreAsync(Recording facts, int index, byte[] content, CancellationToken cancellation)
    {
        var stored = await recordings.UpsertAsync(
            facts.Id,
            known => known ?? new(facts.Id, facts, Guid.NewGuid().ToString("N"), files.UsesS3),
            cancellation
        );
        await files.GetStore(stored!.IsInS3).WriteAsync(stored.File, index, content, cancellation);
    }

    private async Task<Result<Recording>> WriteAsync(
        LooseChunks upload,
        string? document,
        byte[] first,
        Stream rest,
        CancellationToken cancellation
    )
    {
        var (chunks, size) = (files.GetStore(upload.IsInS3), 0L);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        for (
            var (chunk, index) = (first, 0);
            chunk.Length > 0;
            chunk = await ChunkedFiles.ReadChunkAsync(rest, cancellation)
        )
        {
            if ((size += chunk.Length) > Recording.MaxBytes)
                return Recording.TooLarge;
            hash.AppendData(chunk);
            await chunks.WriteAsync(upload.Id, index++, chunk, cancellation);
        }
        var id = Convert.ToHexStringLower(hash.GetHashAndReset(), 0, 16);
        return await ReadFactsAsync(id, upload, document, first, size, cancellation);
    }

    private async Task<Result<Recording>> ReadFactsAsync(
        string id,
        LooseChunks upload,
        string? document,
        byte[] first,
        long size,
        CancellationToken cancellation
    )
    {
        await using var file = new ChunkStream(files.GetStore(upload.IsInS3), upload.Id, size);
        if (document is not null)
            return await OfficeFileReader.ReadAsync(id, document, first, file, cancellation);
        return Mp4Reader.Detect(first) ? await Mp4Reader.ReadAsync(id, file, cancellation)
            : WebmReader.Detect(first) ? WebmReader.Read(id, first, size)
            : await Mp3Reader.ReadAsync(id, file, cancellation);
    }

    private async Task<Result<Recording>> KeepAsync(
        LooseChunks upload,
        Result<Recording> read,
        CancellationToken cancellation
    )
    {
        if (read.Ok)
            await recordings.UpsertAsync(
                read.Value.Id,
                known => known ?? new(read.Value.Id, read.Value, upload.Id, upload.IsInS3),
                cancellation
            );
        return read;
    }

    private static Problem? CheckStart(byte[] first, string? document)
    {
        if (document is not null)
            return OfficeFileReader.Detect(first) ? null : OfficeFileReader.Unsupported;
        return Mp4Reader.Detect(first) || WebmReader.Detect(first) || Mp3Reader.Detect(first) ? null : Unsupported;
    }
}
