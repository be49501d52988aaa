using Broadsheet.Api.Retries;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The endpoints of a draft's earlier texts.</summary>
internal static class DraftHistoryApi
{
    private static readonly ApiParameter Version = new(
        "version",
        "The `version` from the list of earlier texts.",
        IsInteger: true
    );

    public static void MapDraftHistoryApi(this RouteGroupBuilder drafts)
    {
        var versions = drafts.MapGroup("/{id}/versions").Require(Permissions.Read).ProducesProblem(404);
        versions
            .MapGet(
                "",
                async (string id, int? before, PageQuery page, DraftHistory history, CancellationToken cancellation) =>
                    (await history.ListAsync(id, page.AfterNumber ?? before, cancellation, page.Limit)).ToResult()
            )
            .Paged(
                new StorePaging(DraftHistory.PageSize, MaxLimit: 200, StorePaging.Number)
                {
                    AcceptsAnyLimit = true,
                    Replaces = "before",
                }
            )
            .WithSummary("List the earlier texts of a draft, the newest first")
            .WithDescription(
                "The entries have no content, and the current text is not among them. Earlier texts are kept for 90 "
                    + "days."
            )
            .WithMetadata(
                new ApiParameter("before", "Only versions with a lower number than this. `after` takes precedence.")
            )
            .Produces<DraftVersionPage>();
        versions
            .MapGet(
                "/{version:int}",
                async (string id, int version, DraftHistory history, CancellationToken cancellation) =>
                    (await history.FindAsync(id, version, cancellation)).ToResult()
            )
            .WithMetadata(Version)
            .SendsETag()
            .WithSummary("Read an earlier text, and the changes that restoring it would make")
            .WithDescription(
                "The field `difference` leads from the draft's current text to this one. A version that is no longer "
                    + "kept gets 404."
            )
            .Produces<DraftVersionReport>();
        versions
            .MapGroup("")
            .HonourIfMatch()
            .MapPost("/{version:int}/restore", RestoreAsync)
            .Require(Permissions.Write)
            .WithMetadata(Version)
            .WithSummary("Give the draft an earlier text; the current one becomes a version")
            .WithDescription(
                "Open editors follow, and a published article stays as it is until you publish the draft. A paywall "
                    + "stays if the earlier text had none."
            )
            .ProducesDraft();
    }

    private static async Task<IResult> RestoreAsync(string id, int version, HttpRequest request, DraftHistory history)
    {
        var current = DraftPrecondition.Find(request);
        var restored = await history.RestoreAsync(id, version, request.HttpContext.RequestAborted, current);
        return restored.Then<DraftReport>(draft => DraftReport.Create(draft)).ToResult();
    }
}
