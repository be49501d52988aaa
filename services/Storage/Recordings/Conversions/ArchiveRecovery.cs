using Broadsheet.Contracts;
using Broadsheet.Storage.Recordings.Containers;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>
/// Gives a recording back the subtitles, chapters, tags and sound tracks that release 0.5 removed while preparing it.
/// The file from the backup has the same layout, so it takes the same URL.
/// </summary>
internal sealed class ArchiveRecovery(
    RecordingCollections recordings,
    ChunkedFiles files,
    ArchiveScrubber scrubber,
    TimeProvider time
)
{
    private static readonly Problem OtherFile = new(
        "This is not the file of that recording. Send the one from the site's own backup.",
        StatusCodes.Status422UnprocessableEntity
    );

    /// <summary>Changes nothing if the recording has lost nothing, has lost it with consent, or was deleted.</summary>
    public async Task<Result<RecoveryReport>> RecoverAsync(
        string id,
        Stream content,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var conversion = await recordings.Conversions.FindAsync(id, cancellation);
        var published = await recordings.FindPublishedAsync(id, cancellation);
        if (
            conversion is not { UploadId: null, AllowsLoss: false, Sounds: null }
            || published?.First.IsConverted() != false
        )
            return new RecoveryReport([]);

        var chunks = await files.BeginAsync(null, cancellation);
        try
        {
            var first = await ChunkedFiles.ReadChunkAsync(content, cancellation);
            var written = await files.WriteAsync(chunks, first, content, cancellation);
            if (written?.Size != published.First.Facts.Size)
                return OtherFile;
            var earlier = published.First with { File = chunks.Id, IsInS3 = chunks.IsInS3 };
            return await CompareAsync(published, earlier, isDryRun, cancellation);
        }
        finally
        {
            await files.ReleaseAsync(chunks);
        }
    }

    private async Task<Result<RecoveryReport>> CompareAsync(
        PublishedFiles published,
        StoredRecording earlier,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        await using var earlierFile = files.Open(earlier);
        await using var presentFile = files.Open(published.First);
        var read = (await Container.ReadAsync(earlier.Id, earlierFile, cancellation)).Value;
        if (read is null || read.Facts.Type != earlier.Facts.Type)
            return OtherFile;

        // This also removes the location before the file is public again.
        var before = await Container.ScrubAsync(earlier.Facts, earlierFile, allowsLoss: false, cancellation);
        var now = await Container.ScrubAsync(earlier.Facts, presentFile, allowsLoss: false, cancellation);
        var blanked = before.Spared.Except(now.Spared).Select(part => part.Kind).ToList();
        if (before.HasChapters && !now.HasChapters)
            blanked.Add(OmissionKind.Chapters);
        var hidden = published.Main.IsConverted() ? before.ListAtRisk(read) : [];
        var report = new RecoveryReport([.. blanked.Union(hidden.Select(part => part.Kind))]);
        if (isDryRun || report.Parts is [])
            return report;

        if (published.Main.IsConverted())
            await files.DeleteAsync(recordings.Published, published.Main.Id, cancellation);
        if (blanked.Count > 0)
            await ReplaceAsync(published.First, earlier);
        // The scrubber then holds it or has it converted, updates its articles, and purges caches.
        await recordings.Conversions.ChangeAsync(
            earlier.Id,
            known =>
                known.Restart(time.Now()) with
                {
                    IsBacklog = true,
                    FileRevision = known.FileRevision + 1,
                    Contents = null,
                },
            CancellationToken.None
        );
        scrubber.Wake();
        return report;
    }

    private async Task ReplaceAsync(StoredRecording present, StoredRecording earlier)
    {
        await files.DeleteAsync(recordings.Retained, present.Id, CancellationToken.None);
        await recordings.Published.ChangeAsync(present.Id, _ => earlier, CancellationToken.None);
        await files.ReleaseAsync(new(present.File, present.IsInS3, time.Now()));
    }
}
