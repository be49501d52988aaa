using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Storage.Media;

namespace Broadsheet.Storage.Backup;

/// <summary>Writes of media that the next backup must see. No media store can list its changes itself.</summary>
internal static class MediaJournal
{
    public static Task SaveAsync(
        this WriteJournal journal,
        IMediaStore store,
        Medium medium,
        byte[] master,
        CancellationToken cancellation
    ) =>
        journal.NoteAroundAsync(
            BackupPartNames.Pictures,
            medium.Id,
            () => store.SaveAsync(medium, master, cancellation),
            cancellation
        );

    public static Task KillAsync(
        this WriteJournal journal,
        IMediaStore store,
        KilledPicture killed,
        CancellationToken cancellation
    ) =>
        journal.NoteAroundAsync(
            BackupPartNames.KilledPictures,
            killed.Id,
            () => store.KillAsync(killed, cancellation),
            cancellation
        );
}
