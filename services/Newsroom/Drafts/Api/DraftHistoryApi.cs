using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The endpoints of a draft's earlier texts.</summary>
internal static class DraftHistoryApi
{
    public static void MapDraftHistoryApi(this RouteGroupBuilder drafts)
    {
        var versions = drafts.MapGroup("/{id}/versions").Require(Permissions.Read);
        versions.MapGet("", async (string id, int? before, DraftHistory history, CancellationToken cancellation) =>
            (await history.ListAsync(id, before, cancellation)).ToResult()
        );
        versions.MapGet(
            "/{version:int}",
            async (string id, int version, DraftHistory history, CancellationToken cancellation) =>
                (await history.FindAsync(id, version, cancellation)).ToResult()
        );
        versions
            .MapPost(
                "/{version:int}/restore",
                async (string id, int version, DraftHistory history, CancellationToken cancellation) =>
                    (await history.RestoreAsync(id, version, cancellation))
                        .Then<DraftReport>(draft => DraftReport.Create(draft))
                        .ToResult()
            )
            .Require(Permissions.Write);
    }
}
