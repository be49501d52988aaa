using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts.Pages;

/// <summary>The readers' page of a draft: the article API cleans it, and Rendering writes it.</summary>
internal sealed class DraftPreview(
    DocumentCollection<Draft> drafts,
    IngestionClientFactory clients,
    RenderingServiceClient rendering,
    PeopleDirectory people,
    RemovedKeys removedKeys,
    HttpContext context,
    UiText text,
    TimeProvider time
)
{
    private const int MaxVersions = 500;

    /// <summary>The page of a share link. Links that are wrong, expired or removed get the same response.</summary>
    public async Task<IResult> RenderSharedAsync(string token) =>
        token.Split('.') is [var id, var secret]
        && await drafts.FindAsync(id, context.RequestAborted)
            is { State: not DraftState.Binned, ShareSecret: { } known } draft
        && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(known))
        && draft.ShareExpires > time.GetUtcNow()
            ? await RenderAsync(draft, isShared: true)
            : Expired();

    public async Task<IResult> RenderAsync(Draft draft, bool isShared = false)
    {
        var (articles, article) = (clients.Create(Actor.SiteReader).Articles, DraftArticle.Parse(draft.Article));
        if (isShared && await removedKeys.ContainsAsync(draft.ShareOrigin?.ActorId))
            return Expired();
        string? storedId = null;
        if (draft.ArticleId is { } id)
        {
            var read = await articles.FindWithContentAsync(id);
            if (read.Value is not { Article: { } stored } details)
                return PageResults.Error(read.Problem!);
            if (isShared && !await IsSharedAsync(draft, details, articles))
                return Expired();
            storedId = details.Version > 0 ? id : null;
            foreach (var name in (string[])["notes", "liveEnded"])
                article[name] = stored[name]?.DeepClone();
        }
        else if (isShared && !await HasMakerAccessAsync(draft.ShareOrigin, draft.SectionPath))
            return Expired();
        else if (
            isShared
            && draft.ShareOrigin is { WasSourceKilled: false }
            && await ShareOrigin.IsSourceKilledAsync(draft, articles)
        )
            return Expired();
        if (
            isShared
            && draft.PageId is { } pageId
            && (await clients.Create(Actor.SiteReader).Pages.FindAsync(pageId)).Problem is { } gone
        )
            return gone.Status == StatusCodes.Status404NotFound ? Expired() : PageResults.Error(gone);
        var cleaned = await CleanAsync(articles, article, storedId);
        if (!cleaned.Ok)
            return PageResults.Error(cleaned.Problem);
        var page = await rendering
            .PreviewArticleAsync(cleaned.Value.Article, context.RequestAborted, draft.IsPage)
            .RequireAsync();
        foreach (var (name, values) in page.PolicyHeaders)
            context.Response.Headers[name] = values;
        return Results.Bytes(page.Html, "text/html; charset=utf-8");
    }

    /// <summary>The article that a draft would be, for a preview of its mail.</summary>
    public async Task<Result<Article>> CreateArticleAsync(Draft draft)
    {
        var articles = clients.Create(Actor.SiteReader).Articles;
        var article = DraftArticle.Parse(draft.Article);
        var stored = draft.ArticleId is { } id ? await articles.FindAsync(id) : default;
        if (stored.Problem is { } problem)
            return problem;
        if (stored.Value?.State == ArticleStates.Killed)
            return new Problem(text["newsletters.notPublic"], StatusCodes.Status409Conflict);
        article["notes"] = stored.Value?.Article?["notes"]?.DeepClone();
        var cleaned = await CleanAsync(articles, article, stored.Value?.Version > 0 ? draft.ArticleId : null);
        return cleaned.Then<Article>(preview => preview.Article);
    }

    private Task<Result<ArticlePreview>> CleanAsync(ArticlesClient articles, JsonObject article, string? storedId)
    {
        article["headline"] ??= text["draft.untitled"];
        if (article["standfirst"] is null && article["pictures"] is null)
            article["body"] ??= "…";
        return articles.PreviewAsync(article, storedId);
    }

    private async Task<bool> IsSharedAsync(Draft draft, ArticleDetails article, ArticlesClient articles)
    {
        // A takedown must reach the people who were sent a link, too.
        if (article.State == ArticleStates.Killed || article.IsWithdrawnBySource)
            return false;
        if (draft.ShareOrigin is not { } origin)
            return true;
        if (origin.HasEnded(article) || !await HasMakerAccessAsync(origin, article.ReadSectionPath()!))
            return false;
        // An article under embargo may have been killed and revived since.
        return article.Version == origin.Version
            || (await articles.ListVersionsAsync(article.Id, origin.Version, MaxVersions).RequireAsync()).All(version =>
                version.Status == ArticleStatus.Published
            );
    }

    private async Task<bool> HasMakerAccessAsync(ShareOrigin? origin, string section) =>
        origin is null
        || origin.ActorId.StartsWith(Actor.KeyPrefix, StringComparison.Ordinal)
        || (await people.FindAsync(origin.ActorId, origin.Time, context.RequestAborted))?.Reaches(section) == true;

    private IResult Expired() => PageResults.Error(new(text["preview.expired"], StatusCodes.Status404NotFound));
}
