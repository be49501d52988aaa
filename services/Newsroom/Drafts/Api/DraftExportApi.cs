using Broadsheet.Clients.Newsroom;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Gives the site's export the drafts that only the newsroom has.</summary>
internal static class DraftExportApi
{
    private const int PageSize = 50;

    public static void MapDraftExport(this IEndpointRouteBuilder routes) =>
        routes.MapGet(ExportedDraft.Path, ListAsync).ExcludeFromDescription();

    private static async Task<IEnumerable<ExportedDraft>> ListAsync(
        string? after,
        DocumentCollection<Draft> drafts,
        CancellationToken cancellation
    )
    {
        var query = new DocumentQuery<Draft>(
            Draft.ById.GreaterThan(after ?? ""),
            Draft.ByArticleId.Is(null),
            Draft.ByPageId.Is(null),
            Draft.ByState.IsNot(DraftState.Binned)
        )
        {
            OrderBy = Draft.ById,
            Limit = PageSize,
        };
        var found = await drafts.ListAsync(query, cancellation);
        return found.Select(draft => new ExportedDraft(draft.Id, draft.Article, draft.Changed, draft.IsPage));
    }
}
