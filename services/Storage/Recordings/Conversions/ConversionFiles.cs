using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Storage.Backup;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings.Containers;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>
/// Gives a Transcoder its source, and stores its results. A file that is stored is never replaced, because a player may
/// be seeking in it.
/// </summary>
internal sealed class ConversionFiles(
    RecordingCollections recordings,
    ChunkedFiles files,
    RecordingRemover remover,
    RecordingFollower follower,
    IMediaStore media,
    WriteJournal journal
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

    /// <summary>The best file so far: the result of an earlier attempt, or the upload.</summary>
    public async Task<StoredRecording?> FindSourceAsync(string id, CancellationToken cancellation) =>
        await recordings.Published.FindAsync(StoredRecording.GetKey(id, StoredRecording.Web), cancellation)
        ?? await recordings.Published.FindAsync(id, cancellation)
        ?? await recordings.Originals.FindAsync(id, cancellation);

    /// <summary>The work of a claimed conversion; null if its recording is missing, as during a restore.</summary>
    public async Task<ConversionClaim?> DescribeAsync(Conversion claimed, CancellationToken cancellation)
    {
        if (await FindSourceAsync(claimed.Id, cancellation) is not { } source)
            return null;
        var isPublic = source.Facts.IsPending != true;
        // A crash may have come between the result and the removal of the original.
        if (isPublic)
            await files.DeleteAsync(recordings.Originals, claimed.Id, cancellation);
        await using var file = files.Open(source);
        var read = (await Container.ReadAsync(claimed.Id, file, cancellation)).Value;
        return new(claimed.Id, claimed.Holder!, source.Facts.Size)
        {
            IsAudio = !source.Facts.IsVideo(),
            IsStreamable = isPublic && read is { IsStreamable: true, Facts.Fault: null },
            IsTrimmed = read is { IsTrimmed: true },
            IsConverted = source.Id != claimed.Id || source.Facts.IsPending == false,
            IsForLightCopy = claimed.Stage == ConversionStage.Light,
        };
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
        if (!await HoldsAsync(id, holder, cancellation))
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

    private async Task<bool> HoldsAsync(string id, string holder, CancellationToken cancellation) =>
        (await recordings.Conversions.FindAsync(id, cancellation))?.Holder == holder;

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
            await Container.ScrubAsync(read.Facts, file, cancellation);
            if (!await HoldsAsync(id, holder, cancellation))
                return LeaseLost;
            await PublishAsync(read.Facts with { Fault = null }, output, chunks, cancellation);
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
        LooseChunks chunks,
        CancellationToken cancellation
    )
    {
        var id = facts.Id;
        var original = await recordings.Originals.FindAsync(id, cancellation);
        var published = await recordings.Published.FindAsync(id, cancellation);
        var key = id;
        if (output == ConversionOutput.Light)
            key = StoredRecording.GetKey(id, StoredRecording.Light);
        else if (published is { Facts.IsPending: null })
            key = StoredRecording.GetKey(id, StoredRecording.Web);
        else
            // The URL was promised at the upload, also for a video file that turns out to have only sound.
            facts = facts with { Type = original?.Facts.Type ?? facts.Type, IsPending = false };
        await recordings.Published.UpsertAsync(
            key,
            known => known ?? new(key, facts, chunks.Id, chunks.IsInS3),
            cancellation
        );
        await files.DeleteAsync(recordings.Originals, id, cancellation);
    }
}
