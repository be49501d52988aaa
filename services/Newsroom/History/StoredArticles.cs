using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.History;

/// <summary>Reads stored articles, and changes them if they are still as the person has seen them.</summary>
internal sealed class StoredArticles(
    IngestionClient api,
    ReleaseCheck releases,
    Actor actor,
    AuditLog audit,
    UiText text
)
{
    private const int IdLength = 16;

    public async Task<Result<ArticleOverview>> FindAsync(string id)
    {
        var found = IsId(id) ? await api.Articles.FindAsync(id) : NotFound;
        if (found.Value is not { } details)
            return Translate(found.Problem!);
        // An item that only the review queue has is not stored.
        if (details.Version == 0)
            return NotFound;
        var current = await api.Articles.FindVersionAsync(details.PartOf ?? id, details.Version);
        return current.Ok ? new ArticleOverview(details, current.Value.Article) : Translate(current.Problem);
    }

    /// <summary>The entries of some articles by their ids. Those that cannot be read are left out.</summary>
    public async Task<Result<Dictionary<string, ListedArticle>>> FindAllAsync(IEnumerable<string> ids)
    {
        var found = new Dictionary<string, ListedArticle>();
        foreach (var batch in ids.Where(IsId).Distinct().Chunk(ArticleFilter.MaxIds))
        {
            var page = await api.Articles.ListAsync(new(batch.Length) { Ids = string.Join(',', batch) });
            if (!page.Ok)
                return Translate(page.Problem);
            foreach (var article in page.Value.Articles)
                found[article.Id] = article;
            // A copy that was merged into another article is not listed under its own id.
            foreach (var id in batch.Except(found.Keys).ToList())
                if ((await FindAsync(id)).Value is { } whole)
                    found[id] = whole.ToListed();
        }
        return found;
    }

    /// <summary>Sends an action and records it in the audit log.</summary>
    /// <param name="current">The article as it is now.</param>
    /// <param name="seen">The <see cref="ArticleOverview.Seen"/> of the page on which the person acted.</param>
    /// <param name="action">The action.</param>
    public async Task<Result<ActionOutcome>> ApplyAsync(ArticleOverview current, string? seen, ArticleAction action)
    {
        if (seen != current.Seen)
            return Changed;
        if (!action.AppliesTo(current.State))
            return new Problem(text["history.already." + current.State], StatusCodes.Status409Conflict);
        if (await releases.FindObstacleAsync(current, action) is { } obstacle)
            return obstacle;
        var article = current.Article;
        var response = await action.Send(api.Articles, article.Id, article.Version);
        if (!response.Ok)
            return Translate(response.Problem);
        await audit.RecordAsync(actor, "article." + action.Name, article.Headline, current.Url);
        var isStillHeld =
            action.Name == ArticleAction.Republish.Name && response.Value.State == ArticleStates.Embargoed;
        var notices = response.Value.ListNotices().Where(notice => notice.Code != ChangeNotice.AheadOfOriginal);
        return new ActionOutcome(
            isStillHeld ? "rescheduled" : action.Name,
            ChangeReport.JoinNotices(isStillHeld ? text["history.stillHeld"] : null, ChangeNotice.Join(notices))
        );
    }

    /// <summary>Erases a killed article. The audit log gets its id in place of its headline.</summary>
    public async Task<Result<ErasureReport>> EraseAsync(string id)
    {
        var erased = IsId(id) ? await api.Articles.EraseAsync(id) : NotFound;
        if (!erased.Ok)
            return erased.Problem.Status == StatusCodes.Status409Conflict
                ? erased.Problem with
                {
                    Detail = text["erase.notKilled"],
                }
                : Translate(erased.Problem);
        await audit.RecordAsync(actor, "article.erased", erased.Value.Id);
        return erased;
    }

    private static bool IsId(string id) => id.Length == IdLength && id.All(char.IsAsciiLetterOrDigit);

    private Problem NotFound => new(text["error.notFound"], StatusCodes.Status404NotFound);

    private Problem Changed => new(text["history.changed"], StatusCodes.Status412PreconditionFailed);

    // The API's own sentences speak of keys and headers.
    private Problem Translate(Problem problem) =>
        problem.Status switch
        {
            StatusCodes.Status403Forbidden => problem with { Detail = text["error.section"] },
            StatusCodes.Status404NotFound => NotFound,
            StatusCodes.Status412PreconditionFailed => Changed,
            _ => problem,
        };
}
