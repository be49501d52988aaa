using Broadsheet.Contracts;
using Broadsheet.Storage.Recordings.Containers;
using Broadsheet.Storage.Recordings.Conversions;

namespace Broadsheet.Storage.Recordings;

/// <summary>
/// Stores uploaded video, audio and documents. A recording that browsers play is public at once, without its metadata.
/// Any other is held back for the Transcoder. A parameter <c>document</c> is the name of a file that must be a
/// document; null for one that must be a recording.
/// </summary>
internal sealed class RecordingStore(
    RecordingCollections recordings,
    ChunkedFiles files,
    UploadStore uploads,
    ConversionQueue conversions,
    OriginalStore originals,
    TimeProvider time
)
{
    /// <summary>The public files of a recording or a document.</summary>
    public Task<PublishedFiles?> FindAsync(string id, CancellationToken cancellation) =>
        recordings.FindPublishedAsync(id, cancellation);

    /// <summary>The file at a recording's URL, or else the upload that waits for its conversion.</summary>
    public async Task<StoredRecording?> FindAnyAsync(string id, CancellationToken cancellation)
    {
        // The original leaves only after its result has come, so this order cannot miss both.
        var original = await recordings.Originals.FindAsync(id, cancellation);
        return await recordings.Published.FindAsync(id, cancellation) ?? original;
    }

    public ChunkStream Open(StoredRecording stored) => files.Open(stored);

    /// <summary>
    /// Stores a file while it arrives. The same file again retries a failed conversion, and renews the original.
    /// </summary>
    public async Task<Result<Recording>> SaveAsync(
        Stream content,
        string? document,
        CancellationToken cancellation,
        bool isBacklog = false
    )
    {
        var first = await ChunkedFiles.ReadChunkAsync(content, cancellation);
        if (CheckStart(first, document) is { } problem)
            return problem;
        var upload = await files.BeginAsync(null, cancellation);
        try
        {
            return await files.WriteAsync(upload, first, content, cancellation) is var (id, size)
                ? await KeepAsync(id, upload, size, document, isBacklog, cancellation)
                : Recording.TooLarge;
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
            return await QueueAsync(saved.Facts, uploadId, isBacklog: false, cancellation);
        if (
            await conversions.FindByUploadAsync(uploadId, cancellation) is { } conversion
            && await FindAnyAsync(conversion.Id, cancellation) is { } converted
        )
            return converted.Facts;
        var found = await uploads.FindCompleteAsync(uploadId, cancellation);
        if (found.Value is not { } upload)
            return found.Problem!;
        var id = Convert.ToHexStringLower(upload.Digest, 0, 16);
        var first = (await files.GetStore(upload.IsInS3).ReadAsync(upload.Id, 0, cancellation))!;
        var kept = CheckStart(first, document)
            ?? await KeepAsync(id, upload, upload.Received, document, isBacklog: false, cancellation);
        // Not after an exception, so that an outage costs no second upload.
        await files.ReleaseAsync(upload);
        return kept;
    }

    /// <summary>Deletes a recording with its original and its copies. Returns whether it was stored.</summary>
    public async Task<bool> DeleteAsync(string id, CancellationToken cancellation)
    {
        // First, so that no result is added meanwhile. The main file is last, so that a repetition finds the rest.
        await recordings.Conversions.RemoveAsync(id, cancellation);
        var wasStored = await files.DeleteAsync(recordings.Originals, id, cancellation);
        await files.DeleteAsync(recordings.Retained, id, cancellation);
        await recordings.Subtitles.RemoveAsync(id, cancellation);
        foreach (var file in (await recordings.ListPublishedAsync(id, cancellation)).Reverse())
            wasStored |= await files.DeleteAsync(recordings.Published, file.Id, cancellation);
        return wasStored;
    }

    private async Task<Result<Recording>> KeepAsync(
        string id,
        LooseChunks upload,
        long size,
        string? document,
        bool isBacklog,
        CancellationToken cancellation
    )
    {
        await using var file = files.Open(upload, size);
        var read = document is null
            ? await ReadRecordingAsync(id, file, cancellation)
            : await ReadDocumentAsync(id, document, file, cancellation);
        if (!read.Ok)
            return read;
        var uploaded = new StoredRecording(id, read.Value, upload.Id, upload.IsInS3);
        var stored = await FindAnyAsync(id, cancellation);
        if (stored is null)
            stored = await AddAsync(uploaded, cancellation);
        else if (stored.IsConverted() && conversions.HasTranscoder)
            await RenewOriginalAsync(uploaded, cancellation);
        else if (document is null && originals.IsEnabled && stored.Facts.IsPending != true)
            await originals.RetainAsync(uploaded, cancellation);
        return await QueueAsync(stored!.Facts, stored.File == upload.Id ? upload.Id : null, isBacklog, cancellation);
    }

    private async Task RenewOriginalAsync(StoredRecording upload, CancellationToken cancellation)
    {
        await originals.RetainAsync(upload, cancellation);
        await recordings.Conversions.ChangeAsync(upload.Id, known => known.RepeatUnaccounted(time.Now()), cancellation);
        await originals.DeleteIfExpiredAsync(upload.Id, cancellation);
    }

    private async Task<StoredRecording?> AddAsync(StoredRecording file, CancellationToken cancellation)
    {
        if (file.Facts.IsPending == true)
        {
            var original = file with { Since = time.Now() };
            return await recordings.Originals.UpsertAsync(file.Id, known => known ?? original, cancellation);
        }
        if (file.Facts.FindDocumentExtension() is null)
            file = file.AddOmissions((await originals.ScrubAsync(file, allowsLoss: true, cancellation)).Removed);
        return await recordings.Published.UpsertAsync(file.Id, known => known ?? file, cancellation);
    }

    private async Task<Result<Recording>> ReadRecordingAsync(
        string id,
        ChunkStream file,
        CancellationToken cancellation
    )
    {
        var read = await Container.ReadAsync(id, file, cancellation);
        if (!read.Ok)
            return read.Problem;
        var facts = read.Value.Facts;
        if (!read.Value.IsForeign && (facts.Fault is null || !conversions.HasTranscoder))
            return facts;
        // In a studio's container, two tracks may be left and right. Only the conversion tells.
        var hasSpareTracks = read.Value is { IsForeign: false, SpareTracks.Count: > 0 };
        return facts with
        {
            Type = facts.IsVideo() ? "video/mp4" : "audio/mp4",
            IsPending = true,
            Fault = null,
            Omissions = hasSpareTracks ? read.Value.SpareTracks : null,
        };
    }

    private static async Task<Result<Recording>> ReadDocumentAsync(
        string id,
        string name,
        ChunkStream file,
        CancellationToken cancellation
    )
    {
        var first = await file.ReadAtAsync(0, IChunkStore.ChunkBytes, cancellation);
        return await OfficeFileReader.ReadAsync(id, name, first, file, cancellation);
    }

    private async Task<Recording> QueueAsync(
        Recording facts,
        string? uploadId,
        bool isBacklog,
        CancellationToken cancellation
    )
    {
        if (facts.FindDocumentExtension() is null)
            await conversions.AddAsync(facts.Id, uploadId, isBacklog, cancellation);
        return facts;
    }

    private Problem? CheckStart(byte[] first, string? document)
    {
        if (document is not null)
            return OfficeFileReader.Detect(document, first) ? null : OfficeFileReader.Unsupported;
        return Container.CheckStart(first, conversions.HasTranscoder);
    }
}
