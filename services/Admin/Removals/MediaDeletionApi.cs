using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;

namespace Broadsheet.Admin.Removals;

/// <summary>Deletes a file that nothing uses. Unlike a killed one, it can be uploaded again.</summary>
internal static class MediaDeletionApi
{
    public static void MapMediaDeletion(this RouteGroupBuilder api) =>
        api.MapDelete("/media/{id:length(32)}", RespondAsync)
            .Declare(SectionReach.Site, EndpointEffect.Public)
            .Audit("media.deleted")
            .WithSummary("Delete a file that no article, draft, front or page uses")
            .Produces(204)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .ProducesProblem(503);

    private static async Task<IResult> RespondAsync(string id, StorageClient storage, ErasureCleanup cleanup) =>
        await DeleteAsync(id, storage, cleanup, CancellationToken.None) is { } problem
            ? problem.ToHttpResult()
            : TypedResults.NoContent();

    private static async Task<Problem?> DeleteAsync(
        string id,
        StorageClient storage,
        ErasureCleanup cleanup,
        CancellationToken cancellation
    )
    {
        var statuses = await storage.Media.ListStatusesAsync([id], cancellation);
        if (statuses.Value is not [{ IsStored: true }])
            return statuses.Problem ?? new("The media library has no such file.", StatusCodes.Status404NotFound);
        // The erasure of no article deletes nothing, and tells which of the media the modules use.
        var used = await cleanup.DeleteRecordsAsync([], [id], cancellation);
        if (used.Value is not [])
            return used.Problem
                ?? new Problem(
                    "A draft, front, page or sponsor has this file.",
                    StatusCodes.Status409Conflict
                ).WithCode("media.inUse");
        return await storage.Media.DeleteUnusedAsync(id, cancellation)
            ?? await cleanup.RemoveDeletedAsync([id], cancellation);
    }
}
