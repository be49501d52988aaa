using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Library;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Text;
using Broadsheet.Text.Html;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The endpoints that only the editor's script needs. Programs have the same in the article API.</summary>
internal static class EditorApi
{
    private const int MaxNames = 20;

    private static readonly TimeSpan CleaningBudget = TimeSpan.FromSeconds(5);

    public static void MapEditorApi(this RouteGroupBuilder api)
    {
        api.MapGet("/drafts/{id}/document", ReadDocumentAsync);
        api.MapPost("/drafts/{id}/sync", (string id, HttpRequest request, DraftSync sync) =>
                JsonBody.HandleAsync<DraftSync.SyncRequest>(request, sent =>
                    sync.ExchangeAsync(id, sent, request.HttpContext.RequestAborted)
                )
            )
            .Unwatched("The draft's history names who typed.");
        api.MapGet("/drafts/{id}/assignees", ListAssigneesAsync);
        api.MapGet(
            "/drafts/{id}/schedule",
            async (string id, DraftStore store, DraftSchedule schedule, CancellationToken cancellation) =>
                await store.FindAsync(id, cancellation) is var draft && draft.Ok
                    ? (await schedule.FindAsync(draft.Value)).ToResult()
                    : draft.Problem!.ToResult()
        );
        api.MapPost(
                "/drafts/{id}/unschedule",
                (string id, DraftStore store, DraftOpener opener, DraftSchedule schedule) =>
                    TakeBackAsync(id, store, opener, schedule.StopAsync)
            )
            .AllowDiskReserve()
            .Require(Permissions.Publish);
        api.MapPost(
                "/drafts/{id}/unpublish",
                (string id, DraftStore store, DraftOpener opener, DraftSchedule schedule) =>
                    TakeBackAsync(id, store, opener, schedule.UnpublishAsync)
            )
            .AllowDiskReserve()
            .Require(Permissions.Publish);
        api.MapGet("/names", ListNamesAsync);
        api.MapPost("/media", UploadAsync).RequireSpareDisk();
        api.MapPost("/clean", (HttpRequest request, IOptions<SiteOptions> site) =>
                JsonBody.HandleAsync<Paste>(request, paste => Task.FromResult(Clean(paste, site.Value)))
            )
            .Unwatched("It stores nothing.");
        api.MapPost("/chart", (HttpRequest request, IOptions<SiteOptions> site, UiText text) =>
                JsonBody.HandleAsync<ChartOrder>(request, order =>
                    Task.FromResult(
                        ChartCheck.Run(order.Html ?? "", order.Language ?? site.Value.Language, text).ToResult()
                    )
                )
            )
            .Unwatched("It stores nothing.");
        api.MapGet("/latest", async (IngestionClient ingestion) =>
            (await ingestion.Articles.ListAsync(new(100, ArticleStates.Published))).ToResult()
        );
        api.MapGet("/headlines", async (string ids, IngestionClient ingestion) =>
            (await ingestion.Articles.ListAsync(new(100) { Ids = ids })).ToResult()
        );
        api.MapGet("/articles/{id}", async (string id, IngestionClient ingestion) =>
            (await ingestion.Articles.FindAsync(id))
                .Then<ArticleDetails>(details =>
                    details with
                    {
                        Article = new() { ["isRetracted"] = details.IsRetracted() },
                        Review = null,
                    }
                )
                .ToResult()
        );
    }

    private static async Task<IResult> ReadDocumentAsync(string id, DraftStore store, CancellationToken cancellation) =>
        (await store.FindAsync(id, cancellation))
            .Then<object>(draft => new { Draft = DraftReport.Create(draft), draft.Document })
            .ToResult();

    private static async Task<IResult> TakeBackAsync(
        string id,
        DraftStore store,
        DraftOpener opener,
        Func<Draft, Task<Problem?>> change
    )
    {
        var draft = await store.FindAsync(id, CancellationToken.None);
        if ((draft.Problem ?? await change(draft.Value!)) is { } problem)
            return problem.ToResult();
        var changed = await store.FindAsync(id, CancellationToken.None);
        return (changed.Ok ? await opener.RefreshAsync(changed.Value, CancellationToken.None) : changed)
            .Then<DraftReport>(refreshed => DraftReport.Describe(refreshed))
            .ToResult();
    }

    // The site's topics or authors that contain a text.
    private static async Task<IResult> ListNamesAsync(string? field, string? text, IngestionClient ingestion) =>
        (await ingestion.Terms(field == "bylines" ? TermKind.Author : TermKind.Topic).ListAsync(MaxNames, text))
            .Then<object>(page => page.Items.Select(term => term.Name).ToList())
            .ToResult();

    private static async Task<IResult> ListAssigneesAsync(
        string id,
        DraftStore store,
        PeopleDirectory people,
        CancellationToken cancellation
    )
    {
        var everybody = await people.ListAsync(cancellation);
        return (await store.FindAsync(id, cancellation))
            .Then<object>(draft =>
                everybody
                    .Where(person => person.Reaches(draft.SectionPath))
                    .Select(person => new { person.Id, person.Name })
                    .ToList()
            )
            .ToResult();
    }

    private static async Task<IResult> UploadAsync(
        HttpRequest request,
        string? name,
        LibraryEditor library,
        UiText text
    )
    {
        var file = await LimitedBody.ReadAsync(request, LibraryEditor.MaxPictureMegabytes << 20, "");
        if (!file.Ok)
            return (
                file.Problem.Status == StatusCodes.Status413PayloadTooLarge
                    ? file.Problem with
                    {
                        Detail = text["error.tooLarge", LibraryEditor.MaxPictureMegabytes],
                    }
                    : file.Problem
            ).ToResult();
        using var content = new ByteArrayContent(file.Value);
        return (await library.UploadAsync(content, name)).ToResult();
    }

    private static IResult Clean(Paste paste, SiteOptions site) =>
        (paste.Markdown is null ? (Result<string>)(paste.Html ?? "") : PastedMarkdown.ToHtml(paste.Markdown))
            .Then(html =>
                ReadingBudget.Run(CleaningBudget, () => HtmlCleaner.Clean(html, new Uri(site.AddressOf("/"))))
            )
            .Then<object>(body => new { body.Html, body.Changes })
            .ToResult();

    internal sealed record ChartOrder(string? Html, string? Language);

    internal sealed record Paste(string? Html, string? Markdown);
}
