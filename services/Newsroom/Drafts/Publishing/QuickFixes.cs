using Broadsheet.Clients.Ingestion;
using Broadsheet.Newsroom.Access;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Takes a published quick fix into the article's shared draft, so that it is not undone.</summary>
internal sealed class QuickFixes(DocumentCollection<Draft> drafts, DraftStore store, Actor actor)
{
    /// <summary>A draft in which somebody is typing is left alone. Publishing it merges the fix as well.</summary>
    public async Task ShareAsync(ArticleDetails fixedArticle)
    {
        var all = await drafts.ListAsync(
            new((nameof(Draft.ArticleId), Comparison.Equal, fixedArticle.Id)),
            CancellationToken.None
        );
        foreach (var draft in all.Where(draft => draft is { IsQuickFix: false, State: not DraftState.Binned }))
            if (draft.Origin is { ReviewTag: null } origin && origin.Article != draft.Article)
            {
                var (json, rebased) = DraftMerge.Rebase(draft.Article, origin, fixedArticle.Article!);
                await store.AppendAsync(
                    draft,
                    null,
                    current =>
                        current.Origin?.Article != origin.Article
                            ? current
                            : DraftRules.SetArticle(current, json, actor) with
                            {
                                Origin = rebased with { PlanId = current.Origin.PlanId },
                            },
                    CancellationToken.None
                );
            }
    }
}
