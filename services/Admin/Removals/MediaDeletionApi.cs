using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Admin.Removals;

/// <summary>Deletes a file that nothing uses. Unlike a killed one, it can be uploaded again.</summary>
internal static class MediaDeletionApi
{
    public static void MapMediaDeletion(this RouteGroupBuilder api) =>
        api.MapDelete("/media/{id:length(32)}", RespondAsync)
            .Declare(SectionReach.Site, EndpointEffect.Public)
            .Audit("media.deleted")
            .WithSummary("Delete a file that no article, draft, front or page uses")
            .WithDescription(
                "The response is 409 while anything uses the file. Unlike a killed picture, a deleted one can be "
                    + "uploaded again."
            )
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
        if (await storage.Media.ListStatusesAsync([id], cancellation).RequireAsync() is not [{ IsStored: true }])
            return new("The media library has no such file.", StatusCodes.Status404NotFound);
        // The erasure of no article deletes nothing, and tells which of the media the modules use.
        if (await cleanup.DeleteRecordsAsync([], [id], cancellation) is not [])
            return new Problem(
                "A draft, front, page or sponsor has this file.",
                StatusCodes.Status409Conflict
            ).WithCode("media.inUse");
        if (await storage.Media.DeleteUnusedAsync(id, cancellation) is { } refusal)
            return refusal;
        await cleanup.RemoveDeletedAsync([id], cancellation);
        return null;
    }
}
