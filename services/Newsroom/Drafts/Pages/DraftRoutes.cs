using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Pages;

/// <summary>The editor's page, the ways into it, and previews.</summary>
internal static class DraftRoutes
{
    public static void MapDraftPages(this RouteGroupBuilder pages)
    {
        DraftMail.Map(pages);
        pages.MapPost("/drafts", CreateAsync);
        pages.MapGet("/drafts/{id}", ShowEditorAsync);
        pages.MapGet("/drafts/{id}/check", ShowCheckAsync).ForScripts();
        pages.MapGet("/drafts/{id}/versions", ShowVersionsAsync);
        pages.MapPost(
            "/drafts/{id}/versions/{version:int}/restore",
            async (string id, int version, DraftHistory history, CancellationToken cancellation) =>
                Open(await history.RestoreAsync(id, version, cancellation))
        );
        pages.MapGet(
            "/drafts/{id}/preview",
            async (string id, DraftStore store, DraftPreview preview, CancellationToken cancellation) =>
                await store.FindAsync(id, cancellation) is var draft && draft.Ok
                    ? await preview.RenderAsync(draft.Value)
                    : PageResults.Error(draft.Problem!)
        );
        pages
            .MapGet("/preview/{token}", (string token, DraftPreview preview) => preview.RenderSharedAsync(token))
            .AllowAnonymous();
        pages.MapGet("/articles/{id}/edit", async (string id, DraftOpener opener, CancellationToken cancellation) =>
            Open(await opener.OpenAsync(id, cancellation))
        );
        pages.MapPost("/articles/{id}/edit", LoadAsync);
        pages.MapGet("/articles/{id}/fix", async (string id, DraftOpener opener, CancellationToken cancellation) =>
            Open(await opener.OpenAsync(id, cancellation, isQuickFix: true))
        );
        pages.MapPost(
            "/articles/{id}/translations/{language}",
            async (string id, string language, DraftTranslator translator, CancellationToken cancellation) =>
                Open(await translator.TranslateAsync(id, language, cancellation))
        );
        pages.MapGet("/api/drafts/{id}/original", ShowOriginalAsync);
    }

    private static async Task<IResult> CreateAsync(
        HttpRequest request,
        DraftWorkflow workflow,
        Actor actor,
        IOptions<SiteOptions> site
    )
    {
        var isLive = request.HasFormContentType && (await request.ReadFormAsync())["kind"] == nameof(ArticleKind.Live);
        var article = new JsonObject
        {
            ["bylines"] = new JsonArray(actor.Name),
            ["language"] = site.Value.Language,
            ["kind"] = isLive ? nameof(ArticleKind.Live) : null,
        };
        article["section"] = FirstSection.FindNames(actor, site.Value);
        return Open(await workflow.CreateAsync(article, request.HttpContext.RequestAborted));
    }

    private static async Task<IResult> LoadAsync(
        string id,
        [FromForm] string? proposal,
        [FromForm] string? review,
        [FromForm] int? version,
        [FromQuery] string? message,
        DraftOpener opener,
        CancellationToken cancellation
    ) =>
        Open(
            (proposal, review, version) is (null, null, null)
                ? await opener.OpenAsync(id, cancellation)
                : await opener.LoadAsync(id, proposal, review, version, cancellation),
            message is null ? QueryString.Empty : QueryString.Create("message", message)
        );

    private static async Task<IResult> ShowEditorAsync(
        string id,
        DraftStore store,
        DraftOpener opener,
        CancellationToken cancellation
    )
    {
        var draft = await store.FindAsync(id, cancellation);
        if (draft.Ok)
            draft = await opener.RefreshAsync(draft.Value, cancellation);
        return draft.Ok
            ? PageResults.Render<EditorPage>(new { Draft = draft.Value })
            : PageResults.Error(draft.Problem);
    }

    private static async Task<IResult> ShowVersionsAsync(
        string id,
        int? version,
        int? before,
        DraftStore store,
        DraftHistory history,
        CancellationToken cancellation
    )
    {
        var (draft, list) = (
            await store.FindAsync(id, cancellation),
            await history.ListAsync(id, before, cancellation)
        );
        var chosen = version is { } number ? await history.FindAsync(id, number, cancellation) : default;
        return (draft.Problem ?? list.Problem ?? chosen.Problem) is { } problem
            ? PageResults.Error(problem)
            : PageResults.Render<VersionsPage>(
                new
                {
                    Draft = draft.Value,
                    List = list.Value,
                    Chosen = chosen.Value,
                }
            );
    }

    // A part of the editor's page, which its script puts into a dialog.
    private static async Task<IResult> ShowCheckAsync(
        string id,
        DraftStore store,
        DraftChecker checker,
        CancellationToken cancellation
    )
    {
        var draft = await store.FindAsync(id, cancellation);
        var check = draft.Ok ? await checker.DescribeAsync(draft.Value) : draft.Problem;
        return check.Ok
            ? PageResults.Render<PublishForm>(new { Check = check.Value, Draft = draft.Value })
            : check.Problem.ToResult();
    }

    // A part of the side panel.
    private static async Task<IResult> ShowOriginalAsync(string id, DraftStore store, IngestionClient api, UiText text)
    {
        var draft = await store.FindAsync(id, CancellationToken.None);
        if (draft.Value is null || DraftArticle.GetOriginal(DraftArticle.Parse(draft.Value.Article)) is not { } link)
            return (draft.Problem ?? new(text["error.notFound"], StatusCodes.Status404NotFound)).ToResult();
        var original = await api.Articles.FindWithContentAsync(link.Id);
        var article = DraftArticle.Parse(draft.Value.Article);
        var canKeepFree =
            draft.Value.ArticleId is not null
            && original.Value?.Article?["restrictedTo"] is not null
            && article["restrictedTo"] is null or JsonArray { Count: 0 }
            && article["translationOf"]!["isKeptFree"]?.ToString() != "true";
        return original.Ok || original.Problem.Status == StatusCodes.Status404NotFound
            ? PageResults.Render<OriginalView>(
                new
                {
                    Link = link,
                    Details = original.Value,
                    CanKeepFree = canKeepFree,
                }
            )
            : original.Problem.ToResult();
    }

    private static IResult Open(Result<Draft> draft, QueryString query = default) =>
        draft.Ok ? Results.Redirect(draft.Value.GetUrl() + query) : PageResults.Error(draft.Problem);
}
