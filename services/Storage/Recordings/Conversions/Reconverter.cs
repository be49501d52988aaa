using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>Queues a stored recording on an editor's order.</summary>
internal sealed class Reconverter(
    RecordingCollections recordings,
    RecordingStore store,
    OriginalStore originals,
    ConversionQueue queue,
    ArchiveScrubber scrubber,
    TimeProvider time
)
{
    private static readonly Problem NotFound = new("There is no such recording.", StatusCodes.Status404NotFound);

    private static readonly Problem NoTranscoder = new(
        "This site converts no recordings. Install ffmpeg, or run the Transcoder.",
        StatusCodes.Status409Conflict
    );

    private static readonly Problem Busy = new(
        "The recording is being converted. Try again when that has ended.",
        StatusCodes.Status409Conflict
    );

    private static readonly Problem Held = new(
        "A conversion would remove content that readers get now; source.atRisk of the library's item lists it. "
            + "To accept that, order a reconversion with allowLoss.",
        StatusCodes.Status409Conflict
    );

    private static readonly Problem NoOriginal = new(
        "The site no longer has the original. Upload the file again.",
        StatusCodes.Status410Gone
    );

    /// <summary>Queues a recording whose conversion has failed or never ran.</summary>
    public async Task<Problem?> RetryAsync(string id, CancellationToken cancellation)
    {
        if (Check(await store.FindAnyAsync(id, cancellation)) is { } problem)
            return problem;
        if (await recordings.Conversions.FindAsync(id, cancellation) is { AtRisk: not null })
            return Held;
        await queue.AddAsync(id, uploadId: null, isBacklog: false, cancellation);
        scrubber.Wake();
        return null;
    }

    /// <summary>Converts a recording again. Readers keep its present files until the new ones are stored.</summary>
    public async Task<Problem?> RepeatAsync(string id, ReconversionOrder order, CancellationToken cancellation)
    {
        var stored = await store.FindAnyAsync(id, cancellation);
        var problem = Check(stored);
        if (problem is not null)
            return problem;
        if (stored!.IsConverted() && await originals.FindAsync(id, cancellation) is null)
            return NoOriginal;
        await recordings.Conversions.UpsertAsync(id, Decide, cancellation);
        scrubber.Wake();
        await queue.WakeTranscodersAsync(id);
        return problem;

        Conversion? Decide(Conversion? known)
        {
            var last = known ?? Conversion.Begin(id, ConversionStage.Done, time.Now());
            problem = Check(last, order);
            if (problem is not null)
                return known;
            return last.Restart(time.Now()) with
            {
                IsBacklog = false,
                FileRevision = stored.Facts.IsPending == true ? 0 : last.FileRevision + 1,
                Sounds = order.Sounds?.Distinct().ToList() ?? last.Sounds,
                AllowsLoss = last.AllowsLoss || order.AllowLoss,
            };
        }
    }

    private static Problem? Check(Conversion last, ReconversionOrder order)
    {
        if (last.Stage is ConversionStage.Scrub or ConversionStage.Main)
            return Busy;
        if (last.AtRisk is not null && !order.AllowLoss)
            return Held;
        var offered = last.Contents?.Sounds.Select(track => track.Number) ?? [];
        if (order.Sounds is not null && (order.Sounds.Count == 0 || order.Sounds.Except(offered).Any()))
            return new("sounds: give one or more of the numbers in source.sounds of the library's item.");
        return null;
    }

    private Problem? Check(StoredRecording? stored)
    {
        if (stored is null || stored.Id != stored.Facts.Id || stored.Facts.FindDocumentExtension() is not null)
            return NotFound;
        return queue.HasTranscoder ? null : NoTranscoder;
    }
}
