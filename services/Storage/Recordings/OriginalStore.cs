using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Storage.Recordings.Containers;
using Broadsheet.Storage.Recordings.Conversions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Recordings;

/// <summary>
/// Keeps each recording as it was uploaded for <see cref="StorageOptions.OriginalLifetime"/>, so that its conversion
/// can be repeated. An original may tell where a source lives, so no route serves it to readers.
/// </summary>
internal sealed class OriginalStore(
    RecordingCollections recordings,
    ChunkedFiles files,
    IConfiguration configuration,
    IOptions<StorageOptions> options,
    TimeProvider time
)
{
    private readonly TimeSpan lifetime = options.Value.OriginalLifetime;
    private readonly bool hasTranscoder = configuration.HasTranscoder();

    /// <summary>Whether the site keeps originals beyond their conversion.</summary>
    public bool IsEnabled => lifetime > TimeSpan.Zero;

    /// <summary>The upload that waits for its conversion, or else the retained one.</summary>
    public async Task<StoredRecording?> FindAsync(string id, CancellationToken cancellation) =>
        await recordings.Originals.FindAsync(id, cancellation) ?? await recordings.Retained.FindAsync(id, cancellation);

    public async Task<DateTimeOffset?> FindExpiryAsync(string id, CancellationToken cancellation) =>
        GetExpiry(await recordings.Retained.FindAsync(id, cancellation));

    public DateTimeOffset? GetExpiry(StoredRecording? retained) => retained?.Since + lifetime;

    /// <summary>Opens a file as it was before any scrubbing, as far as the site still has that.</summary>
    public ChunkStream Open(StoredRecording file) => Open(file, readsOriginal: true);

    /// <summary>Retains a file unless its recording has an original, and restarts the lifetime.</summary>
    public Task<StoredRecording?> RetainAsync(StoredRecording file, CancellationToken cancellation) =>
        recordings.Retained.UpsertAsync(file.Id, known => (known ?? file) with { Since = time.Now() }, cancellation);

    /// <summary>Scrubs a file in place, and retains what it was. Release its chunks afterwards.</summary>
    public async Task<ScrubPlan> ScrubAsync(StoredRecording file, bool allowsLoss, CancellationToken cancellation)
    {
        // Even without a lifetime, the Transcoder first reads the subtitles from it.
        var original = IsEnabled || hasTranscoder ? await RetainAsync(file, cancellation) : null;
        await using var content = original?.File == file.File ? Open(file, readsOriginal: false) : files.Open(file);
        return await Container.ScrubAsync(file.Facts, content, allowsLoss, cancellation);
    }

    /// <summary>Retains an upload whose result is stored, which takes it out of backups.</summary>
    public async Task RetainConvertedAsync(string id, CancellationToken cancellation)
    {
        if (await recordings.Originals.FindAsync(id, cancellation) is not { } upload)
            return;
        await RetainAsync(upload, cancellation);
        // A kill or an erasure has come in between.
        if (!await files.DeleteAsync(recordings.Originals, id, cancellation))
            await files.DeleteAsync(recordings.Retained, id, cancellation);
    }

    public async Task DeleteExpiredAsync(CancellationToken cancellation)
    {
        await foreach (var original in recordings.Retained.ScanPagesAsync(cancellation))
            if (original.Since + lifetime <= time.Now())
                await DeleteIfExpiredAsync(original.Id, cancellation);
    }

    /// <summary>Deletes an original whose time is over, unless a conversion is about to read it.</summary>
    public async Task DeleteIfExpiredAsync(string id, CancellationToken cancellation)
    {
        var stage = (await recordings.Conversions.FindAsync(id, cancellation))?.Stage;
        if (hasTranscoder && stage is ConversionStage.Scrub or ConversionStage.Main)
            return;
        // An upload has no conversion yet while it is being scrubbed.
        var margin = stage is null ? TimeSpan.FromHours(1) : TimeSpan.Zero;
        if (await FindExpiryAsync(id, cancellation) + margin <= time.Now())
            await files.DeleteAsync(recordings.Retained, id, cancellation);
    }

    private ChunkStream Open(StoredRecording file, bool readsOriginal) =>
        new(new OriginalChunks(files.GetStore(file.IsInS3), readsOriginal), file.File, file.Facts.Size);
}
