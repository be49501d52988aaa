using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Storage.Backup;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings.Containers;
using MassTransit;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>
/// Gives a Transcoder its source, and stores its results. A stored file never changes, because a player may be seeking
/// in it. A repeated conversion gets new URLs.
/// </summary>
internal sealed class ConversionFiles(
    RecordingCollections recordings,
    ChunkedFiles files,
    OriginalStore originals,
    RecordingRemover remover,
    RecordingFollower follower,
    IMediaStore media,
    WriteJournal journal,
    IBus bus,
    TimeProvider time
)
{
    /// <summary>The response to a Transcoder that has lost its lease.</summary>
    public static readonly Problem LeaseLost = new(
        "Another Transcoder has this recording, or it was deleted.",
        StatusCodes.Status409Conflict
    );

    private static readonly Problem Unusable = new(
        "The result is no file that browsers can play.",
        StatusCodes.Status422UnprocessableEntity
    );

    /// <summary>The main file for a light copy. Otherwise the original, or the file that is closest to it.</summary>
    public async Task<StoredRecording?> FindSourceAsync(Conversion conversion, CancellationToken cancellation)
    {
        var original = await originals.FindAsync(conversion.Id, cancellation);
        var published = await recordings.FindPublishedAsync(conversion.Id, cancellation);
        if (conversion.Stage == ConversionStage.Light)
            return published?.Main;
        return original ?? (published?.First.IsConverted() == true ? published.Main : published?.First);
    }

    /// <summary>The work of a claimed conversion; null if its recording is missing, as during a restore.</summary>
    public async Task<ConversionClaim?> DescribeAsync(Conversion claimed, CancellationToken cancellation)
    {
        if (await FindSourceAsync(claimed, cancellation) is not { } source)
            return null;
        var main = (await recordings.FindPublishedAsync(claimed.Id, cancellation))?.Main;
        var isForLightCopy = claimed.Stage == ConversionStage.Light;
        var isConverted = main?.IsConverted() == true && main.GetRevision() >= claimed.FileRevision;
        // The original has gone since the order, by a kill or a restore. A result cannot stand in for it.
        if (!isForLightCopy && !isConverted && source.IsConverted())
            return null;
        // A crash may have come between the result and the move of the original.
        if (main is not null)
            await originals.RetainConvertedAsync(claimed.Id, cancellation);
        await using var file = originals.Open(source);
        var read = (await Container.ReadAsync(claimed.Id, file, cancellation)).Value;
        return new(claimed.Id, claimed.Holder!, source.Facts.Size)
        {
            IsAudio = !source.Facts.IsVideo(),
            IsStreamable = main?.IsConverted() == false && read is { IsStreamable: true, Facts.Fault: null },
            IsTrimmed = read is { IsTrimmed: true },
            IsConverted = isConverted,
            IsForLightCopy = isForLightCopy,
            IsBackground = isForLightCopy || claimed.IsBacklog,
            Sounds = source.IsConverted() ? null : claimed.Sounds,
        };
    }

    /// <summary>Stores the subtitles of an outcome, and drops an account that is not the upload's.</summary>
    public async Task<ConversionOutcome> AcceptAsync(
        string id,
        string holder,
        ConversionOutcome outcome,
        CancellationToken cancellation
    )
    {
        if (await FindLeasedAsync(id, holder, cancellation) is not { } conversion)
            return outcome;
        await DeleteReplacedAsync(id, cancellation);
        if ((await FindSourceAsync(conversion, cancellation))?.IsConverted() != false)
            return outcome with { Contents = null };
        if (outcome.SubtitleTexts is [])
            return outcome;
        await recordings.Subtitles.SetAsync(new(id, outcome.SubtitleTexts), cancellation);
        // An erasure during the write has missed them.
        if (await recordings.Conversions.FindAsync(id, CancellationToken.None) is null)
            await recordings.Subtitles.RemoveAsync(id, CancellationToken.None);
        return outcome;
    }

    /// <summary>Stores a result. Status 409: the lease is lost. Status 422: the file is unusable.</summary>
    public async Task<Problem?> SaveAsync(
        string id,
        string holder,
        ConversionOutput output,
        Stream content,
        CancellationToken cancellation
    )
    {
        if (await FindLeasedAsync(id, holder, cancellation) is null)
            return LeaseLost;
        var problem =
            output == ConversionOutput.Poster
                ? await SavePosterAsync(id, content, cancellation)
                : await SaveFileAsync(id, holder, output, content, cancellation);
        // An erasure during the write has missed this file.
        if (await recordings.Conversions.FindAsync(id, CancellationToken.None) is null)
        {
            await remover.RemoveAsync(id, CancellationToken.None);
            return LeaseLost;
        }
        if (problem is null)
            await follower.RequestAsync(id, cancellation);
        return problem;
    }

    private async Task<Conversion?> FindLeasedAsync(string id, string holder, CancellationToken cancellation)
    {
        var conversion = await recordings.Conversions.FindAsync(id, cancellation);
        return conversion?.Holder == holder ? conversion : null;
    }

    private async Task<Problem?> SavePosterAsync(string id, Stream content, CancellationToken cancellation)
    {
        using var master = new MemoryStream();
        await content.CopyToAsync(master, cancellation);
        if (RenditionEncoder.DescribeMaster(id, master.ToArray()) is not { } medium)
            return Unusable;
        if (await media.FindAsync(id, cancellation) is null)
            await journal.SaveAsync(media, medium, master.ToArray(), cancellation);
        return null;
    }

    private async Task<Problem?> SaveFileAsync(
        string id,
        string holder,
        ConversionOutput output,
        Stream content,
        CancellationToken cancellation
    )
    {
        var chunks = await files.BeginAsync(null, cancellation);
        try
        {
            var first = await ChunkedFiles.ReadChunkAsync(content, cancellation);
            if (await files.WriteAsync(chunks, first, content, cancellation) is not var (_, size))
                return Recording.TooLarge;
            await using var file = files.Open(chunks, size);
            var read = (await Mp4Reader.ReadAsync(id, file, cancellation)).Value;
            // With very few frames a second, the encoder's own delay looks like a cut.
            if (read is not { IsStreamable: true, Facts.Fault: null or RecordingFault.HiddenData })
                return Unusable;
            await Container.ScrubAsync(read.Facts, file, allowsLoss: true, cancellation);
            if (await FindLeasedAsync(id, holder, cancellation) is not { } conversion)
                return LeaseLost;
            await PublishAsync(read.Facts with { Fault = null }, output, conversion.FileRevision, chunks, cancellation);
            return null;
        }
        finally
        {
            await files.ReleaseAsync(chunks);
        }
    }

    private async Task PublishAsync(
        Recording facts,
        ConversionOutput output,
        int revision,
        LooseChunks chunks,
        CancellationToken cancellation
    )
    {
        var id = facts.Id;
        var original = await recordings.Originals.FindAsync(id, cancellation);
        var published = await recordings.FindPublishedAsync(id, cancellation);
        var key = id;
        if (output == ConversionOutput.Light)
            key = StoredRecording.GetKey(id, StoredRecording.Light, published?.Main.GetRevision() ?? 0);
        else if (published is not null && (revision > 0 || !published.First.IsConverted()))
            key = StoredRecording.GetKey(id, StoredRecording.Web, revision);
        else
            // The URL was promised at the upload, also for a video file that turns out to have only sound.
            facts = facts with { Type = original?.Facts.Type ?? facts.Type, IsPending = false };
        await recordings.Published.UpsertAsync(
            key,
            known => known ?? new(key, facts, chunks.Id, chunks.IsInS3),
            cancellation
        );
        await originals.RetainConvertedAsync(id, cancellation);
    }

    // Their URLs redirect from now on, and caches must not keep a sound that an editor has replaced.
    private async Task DeleteReplacedAsync(string id, CancellationToken cancellation)
    {
        var published = await recordings.FindPublishedAsync(id, cancellation);
        if (published is null || published.Main == published.First)
            return;
        foreach (var file in published.Replaced)
            await files.DeleteAsync(recordings.Published, file.Id, cancellation);
        if (published.Main.GetRevision() > 0 || published.First.Facts.Fault == RecordingFault.HiddenData)
            await PictureKill.PurgeAsync(id, bus, time, cancellation);
    }
}
