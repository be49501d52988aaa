using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Keeps an expiry from deleting a picture that a new article has just found here. Until that article is stored, the
/// picture looks unused. As a job, it removes the reservations that have ended.
/// </summary>
internal sealed class PictureReservations(DocumentCollection<PictureReservation> records, TimeProvider time)
    : Job(new("picture-reservations", TimeSpan.FromHours(1)) { FirstPause = TimeSpan.FromHours(1) })
{
    private static readonly TimeSpan UseTime = TimeSpan.FromHours(20);
    private static readonly TimeSpan DeletionTime = TimeSpan.FromMinutes(5);

    public override Task RunAsync(CancellationToken stopping) =>
        records.RemoveAsync(PictureReservation.ByEnd.LessThan(time.Now()), stopping);

    /// <summary>Reserves a picture for an article. Returns false while it is being deleted.</summary>
    public async Task<bool> TryUseAsync(string id, CancellationToken cancellation)
    {
        var known = await records.FindAsync(id, cancellation);
        if (known is { IsForDeletion: false } && known.End - time.Now() > UseTime / 2)
            return true;

        try
        {
            return await TryReserveAsync(new(id, IsForDeletion: false, time.Now() + UseTime), cancellation);
        }
        catch (Exception exception) when (exception is DiskFullException or SqliteException)
        {
            // Previews must work on a full disk, where no article is accepted.
            return true;
        }
    }

    public Task<bool> TryBeginDeletionAsync(string id, CancellationToken cancellation) =>
        TryReserveAsync(new(id, IsForDeletion: true, time.Now() + DeletionTime), cancellation);

    public Task RemoveAsync(string id, CancellationToken cancellation) => records.RemoveAsync(id, cancellation);

    private async Task<bool> TryReserveAsync(PictureReservation wanted, CancellationToken cancellation)
    {
        var stored = await records.UpsertAsync(wanted.Id, known => IsInTheWay(known) ? known : wanted, cancellation);
        return stored!.IsForDeletion == wanted.IsForDeletion;

        bool IsInTheWay(PictureReservation? known) =>
            known?.IsForDeletion == !wanted.IsForDeletion && StoredTimes.IsLeased(known.End, UseTime, time.Now());
    }
}
