using Broadsheet.Clients;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Admin.Removals;

/// <summary>Kills a picture in every service. Repeating a kill finishes it, and does no harm.</summary>
internal sealed class PictureKiller(
    StorageClient storage,
    ErasureCleanup cleanup,
    PictureRemovals removals,
    UnfinishedRemovals unfinished
)
{
    public async Task<Result<PictureKillReport>> KillAsync(UnfinishedRemoval order, CancellationToken cancellation)
    {
        var killed = await storage.KillPictureAsync(order.Id, order.By!, order.Reason, cancellation).CatchOutageAsync();
        // Status 503 may mean that the kill took effect, but did not finish.
        if (killed.Ok || killed.Problem.Status == StatusCodes.Status503ServiceUnavailable)
            await cleanup.RemovePictureAsync(
                killed.Value?.Id ?? order.Id,
                isDeleted: killed.Ok,
                CancellationToken.None
            );
        if (!killed.Ok)
            return await unfinished.RecordAsync(order, killed.Problem);
        await removals.ConfirmKillAsync(killed.Value.Id, cancellation);
        await unfinished.RemoveAsync(order.Id);
        return killed;
    }
}
