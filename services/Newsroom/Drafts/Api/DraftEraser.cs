using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>Deletes the drafts of articles that are being erased, and their words in the audit log.</summary>
internal sealed class DraftEraser(
    DocumentCollection<Draft> drafts,
    DocumentCollection<DraftSave> saves,
    DocumentCollection<DraftVersion> versions,
    DocumentCollection<StoredOrder> orders,
    AuditLog audit,
    [FromKeyedServices(NewsroomService.Name)] SqliteDatabase? sqlite = null
) : ModuleEraser
{
    // Opening an article in the editor makes a draft that is only its copy.
    public override async Task<IEnumerable<string>> FindEditedAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    ) =>
        (await drafts.ListAsync(SelectDrafts(articleIds), cancellation))
            .Where(draft => draft.State != DraftState.Published || draft.Comments.Count > 0)
            .Select(draft => draft.ArticleId!)
            .Distinct();

    // Storage knows the links of published drafts.
    public override async Task<IEnumerable<string>> FindKeptAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    )
    {
        var kept = (await FindEditedAsync(articleIds, cancellation)).ToHashSet();
        await foreach (var draft in drafts.ScanPagesAsync(cancellation))
            if (draft.State != DraftState.Published)
                kept.UnionWith(ArticleMentions.ListIds($"{draft.GetSourceId()} {draft.Article} {draft.Document}"));
        return articleIds.Where(kept.Contains);
    }

    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        var duplicates = await drafts.ListAsync(
            new(Draft.ByArticleId.Is(null), Draft.ByCopiedArticleId.In(erasure.ArticleIds)),
            cancellation
        );
        // A translation begins with the words of its original. A duplicate that was edited may be another story.
        List<Draft> erased =
        [
            .. await drafts.ListAsync(SelectDrafts(erasure.ArticleIds), cancellation),
            .. await drafts.ListAsync(DraftTranslator.SelectUnpublished(erasure.ArticleIds), cancellation),
            .. duplicates.Where(draft => draft.Version == 0 && !IsAdopted(draft)),
        ];
        // Somebody may have begun to write since the item was found unused.
        if (erasure.IsExpiry)
            erased.RemoveAll(draft => draft.State != DraftState.Published);
        await orders.RemoveAsync(StoredOrder.ByArticleId.In(erasure.ArticleIds), cancellation);
        await orders.RemoveAsync(StoredOrder.ByDraftId.In([.. erased.Select(draft => draft.Id)]), cancellation);
        // First, because only the drafts tell which entries are about them.
        if (!erasure.IsExpiry)
            await audit.EraseSubjectsAsync(
                [
                    .. erased.Select(draft => draft.GetUrl()),
                    .. erasure.ArticleIds.SelectMany(id =>
                        new[] { $"/newsroom/articles/{id}", $"/newsroom/live/{id}" }
                    ),
                ],
                cancellation
            );
        foreach (var draft in erased)
        {
            await saves.RemoveAsync(DraftStore.SelectSaves(draft.Id, 0, int.MaxValue), cancellation);
            await versions.RemoveAsync(DraftStore.SelectVersions(draft.Id), cancellation);
            await drafts.RemoveAsync(draft.Id, cancellation);
        }
        sqlite?.EmptyLog();
        var used = new HashSet<string>();
        if (erasure.Media.Count == 0)
            return used;
        var others = drafts.ScanPagesAsync(cancellation);
        // A file that stayed for a duplicate would be served again, although it came from the erased article.
        await foreach (var draft in others.Where(draft => !duplicates.Any(duplicate => duplicate.Id == draft.Id)))
            used.UnionWith(
                erasure.Media.Where(id =>
                    draft.Article.Contains(id, StringComparison.Ordinal)
                    || draft.Document?.Contains(id, StringComparison.Ordinal) == true
                )
            );
        return used;
    }

    // A sample's planned story has no owner, and none of the sample's words. A change makes it the desk's own.
    private static bool IsAdopted(Draft draft) =>
        draft.OwnerId is null && (draft.ChangedBy is not null || draft.Comments.Count > 0);

    private static DocumentQuery<Draft> SelectDrafts(IReadOnlyList<string> articleIds) =>
        new(Draft.ByArticleId.In(articleIds));
}
