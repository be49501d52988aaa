using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Reconciles a quick fix with the article's shared draft and its schedule.</summary>
internal sealed class QuickFixes(
    DocumentCollection<Draft> drafts,
    DraftStore store,
    IngestionClient api,
    Actor actor,
    UiText text
)
{
    /// <summary>Warns of the schedule that a fix would stop, because both change the same field or paragraph.</summary>
    public async Task<List<ChecklistItem>> CheckAsync(string articleId, JsonObject fixedArticle)
    {
        var plans = await api.Articles.ListPlansAsync(articleId).RequireAsync();
        return
        [
            .. from draft in await ListSharedAsync(articleId)
            join plan in plans on draft.Origin?.PlanId equals plan.Id
            where plan.Problem is null && DraftMerge.ForArticle(draft, draft.Origin!, fixedArticle).Conflicts.Count > 0
            select new ChecklistItem(text["check.stopsSchedule", text.FormatTime(plan.Time)], null, false),
        ];
    }

    /// <summary>Takes a published fix into the shared draft, so that it is not undone.</summary>
    /// <remarks>A draft in which somebody is typing is left alone. Publishing it merges the fix as well.</remarks>
    public async Task ShareAsync(ArticleDetails fixedArticle)
    {
        foreach (var draft in await ListSharedAsync(fixedArticle.Id))
            if (draft.Origin is { ReviewTag: null } origin && origin.Article != draft.Article)
            {
                var (json, rebased) = DraftMerge.Rebase(draft.Article, origin, fixedArticle.Article!);
#pragma warning disable BS0001 // The refusal means that somebody is typing.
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
#pragma warning restore BS0001
            }
    }

    private async Task<IEnumerable<Draft>> ListSharedAsync(string articleId) =>
        (await drafts.ListAsync(new(Draft.ByArticleId.Is(articleId)), CancellationToken.None)).Where(draft =>
            draft is { IsQuickFix: false, State: not DraftState.Binned }
        );
}
