using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Storage.Media;
using MassTransit;

namespace Broadsheet.Storage.Recordings;

/// <summary>Deletes a recording with its poster, even if articles have it, and purges it from caches.</summary>
internal sealed class RecordingRemover(
    RecordingStore store,
    IMediaStore media,
    WriteJournal journal,
    IBus bus,
    TimeProvider time
)
{
    /// <summary>The id must not be that of an uploaded picture, which would be deleted as the poster.</summary>
    public async Task RemoveAsync(string id, CancellationToken cancellation)
    {
        await DeletePosterAsync(id, cancellation);
        await store.DeleteAsync(id, cancellation);
        // A Transcoder may have stored it in between.
        await DeletePosterAsync(id, cancellation);
        await PictureKill.PurgeAsync(id, bus, time, cancellation);
    }

    private async Task DeletePosterAsync(string id, CancellationToken cancellation)
    {
        if (await media.FindAsync(id, cancellation) is null)
            return;
        await media.DeleteAsync(id, cancellation);
        await journal.NoteRemovalAsync(BackupPartNames.Pictures, cancellation);
    }
}
