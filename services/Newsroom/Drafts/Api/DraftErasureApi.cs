using Broadsheet.Contracts;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Stores;
using Broadsheet.Stores.Backup;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Internal endpoints that Ingestion calls before articles are erased.</summary>
internal static class DraftErasureApi
{
    private const int PageSize = 100;

    public static void MapDraftErasure(this IEndpointRouteBuilder routes)
    {
        routes.MapPost(DraftErasure.EditedPath, FindEditedAsync).ExcludeFromDescription();
        routes.MapPost(DraftErasure.Path, EraseAsync).ExcludeFromDescription();
    }

    // Opening an article in the editor makes a draft that is only its copy.
    private static async Task<IEnumerable<string>> FindEditedAsync(
        string[] articleIds,
        DocumentCollection<Draft> drafts,
        CancellationToken cancellation
    ) =>
        (await drafts.ListAsync(SelectDrafts(articleIds), cancellation))
            .Where(draft => draft.State != DraftState.Published || draft.Comments.Count > 0)
            .Select(draft => draft.ArticleId!)
            .Distinct();

    private static async Task<HashSet<string>> EraseAsync(
        DraftErasure erasure,
        DocumentCollection<Draft> drafts,
        DocumentCollection<DraftSave> saves,
        AuditLog audit,
        HttpContext context,
        CancellationToken cancellation
    )
    {
        var erased = await drafts.ListAsync(SelectDrafts(erasure.ArticleIds), cancellation);
        // First, because only the drafts tell which entries are about them.
        await audit.EraseSubjectsAsync(
            [
                .. erased.Select(draft => draft.GetUrl()),
                .. erasure.ArticleIds.SelectMany(id => new[] { $"/newsroom/articles/{id}", $"/newsroom/live/{id}" }),
            ],
            cancellation
        );
        foreach (var draft in erased)
        {
            await saves.RemoveAsync(DraftStore.SelectSaves(draft.Id, 0, int.MaxValue), cancellation);
            await drafts.RemoveAsync(draft.Id, cancellation);
        }
        context.RequestServices.GetKeyedService<SqliteDatabase>(NewsroomService.Name)?.EmptyLog();
        var used = new HashSet<string>();
        if (erasure.Media.Count == 0)
            return used;
        var others = BackupPaging.ReadPagesAsync<Draft>(
            last =>
                drafts.ListAsync(
                    new((nameof(Draft.Id), Comparison.Greater, last?.Id ?? "")) { Limit = PageSize },
                    cancellation
                ),
            cancellation
        );
        await foreach (var draft in others)
            used.UnionWith(
                erasure.Media.Where(id =>
                    draft.Article.Contains(id, StringComparison.Ordinal)
                    || draft.Document?.Contains(id, StringComparison.Ordinal) == true
                )
            );
        return used;
    }

    private static DocumentQuery SelectDrafts(IReadOnlyList<string> articleIds) =>
        new((nameof(Draft.ArticleId), Comparison.In, articleIds));
}
