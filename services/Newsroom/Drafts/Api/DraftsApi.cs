using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The endpoints of drafts. Programs call them with a key, the editor's script with a session.</summary>
internal static class DraftsApi
{
    private const int DefaultShareHours = 72;
    private const int MaxShareHours = 30 * 24;

    public static void MapDraftsApi(this RouteGroupBuilder drafts)
    {
        var reads = drafts.MapGroup("").Require(Permissions.Read);
        reads.MapGet("", ListAsync);
        reads.MapGet("/{id}", async (string id, DraftStore store, CancellationToken cancellation) =>
            ToResponse(await store.FindAsync(id, cancellation))
        );
        reads.MapGet("/{id}/check", CheckAsync);

        drafts.MapDraftHistoryApi();
        var writes = drafts.MapGroup("").Require(Permissions.Write);
        writes.MapPost("", CreateAsync);
        writes.MapPost("/{id}/copy", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
            await workflow.CopyAsync(id, cancellation) is var copy && copy.Ok
                ? Results.Created($"/api/drafts/{copy.Value.Id}", DraftReport.Create(copy.Value))
                : ToResponse(copy)
        );
        writes.MapPut("/{id}/article", ReplaceAsync);
        writes.MapPatch("/{id}", ChangeAsync).AllowDiskReserve();
        writes.MapDelete("/{id}", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
            (await workflow.DeleteAsync(id, cancellation)).Problem?.ToResult() ?? Results.NoContent()
        );
        writes.MapPost("/{id}/comments", CommentAsync);
        writes.MapPatch("/{id}/comments/{comment}", ResolveAsync);
        writes.MapPost("/{id}/share", ShareAsync);
        writes.MapDelete("/{id}/share", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
            ToResponse(await workflow.ShareAsync(id, null, cancellation))
        );
        writes.MapPost("/{id}/publish", PublishAsync).Require(Permissions.Publish);
    }

    private static async Task<IResult> ListAsync(HttpRequest request, DraftLists lists, UiText text)
    {
        var query = request.Query;
        var state = Enum.GetValues<DraftState>()
            .Cast<DraftState?>()
            .FirstOrDefault(known => known.ToString()!.Equals(query["state"], StringComparison.OrdinalIgnoreCase));
        if (state is null && query.ContainsKey("state"))
            return new Problem(text["draft.error.state"]).ToResult();
        var filter = new DraftFilter(
            query["view"],
            query["text"],
            query["section"],
            state,
            query["owner"],
            query["after"]
        );
        if (query.ContainsKey("limit"))
            filter = filter with
            {
                Limit = int.TryParse(query["limit"], CultureInfo.InvariantCulture, out var limit) ? limit : 0,
            };
        return (await lists.ListAsync(filter, request.HttpContext.RequestAborted))
            .Then<object>(page => new { Drafts = page.Drafts.Select(DraftReport.Summarize), page.Next })
            .ToResult();
    }

    private static Task<IResult> CreateAsync(
        HttpRequest request,
        DraftWorkflow workflow,
        DraftOpener opener,
        PageDrafts pages,
        DraftTranslator translator,
        DraftInput input,
        UiText text
    ) => JsonBody.HandleAsync<NewDraft>(request, async sent =>
        {
            var cancellation = request.HttpContext.RequestAborted;
            var draft = sent switch
            {
                { ArticleId: null, PageId: null, TranslateTo: null, IsQuickFix: false } => input.Check(
                    sent.Article ?? [],
                    request.HttpContext,
                    "article."
                ) ?? await workflow.CreateAsync(sent.Article ?? [], cancellation, sent.IsPage),
                { Article: null, ArticleId: { } id, PageId: null, TranslateTo: null, IsPage: false } =>
                    await opener.OpenAsync(id, cancellation, sent.IsQuickFix),
                {
                    Article: null,
                    ArticleId: { } id,
                    PageId: null,
                    TranslateTo: { } language,
                    IsPage: false,
                    IsQuickFix: false
                } => await translator.TranslateAsync(id, language, cancellation),
                { Article: null, ArticleId: null, PageId: { } id, TranslateTo: null, IsQuickFix: false } =>
                    await pages.OpenAsync(id, cancellation),
                _ => new Problem(text["draft.error.both"]),
            };
            return draft.Ok && sent is { ArticleId: null, PageId: null }
                ? Results.Created($"/api/drafts/{draft.Value.Id}", DraftReport.Create(draft.Value))
                : ToResponse(draft);
        });

    private static Task<IResult> ReplaceAsync(
        string id,
        int? version,
        HttpRequest request,
        DraftWorkflow workflow,
        DraftInput input,
        UiText text
    ) => JsonBody.HandleAsync<JsonObject>(request, async article =>
            // An empty body would erase the text.
            article.Count == 0
                ? new Problem(text["error.json", "$"]).ToResult()
                : ToResponse(
                    input.Check(article, request.HttpContext)
                        ?? await workflow.ReplaceAsync(id, article, version, request.HttpContext.RequestAborted)
                ));

    private static Task<IResult> ChangeAsync(
        string id,
        HttpRequest request,
        DraftStore store,
        DraftWorkflow workflow,
        PeopleDirectory people,
        ReviewNotices notices,
        UiText text
    ) => JsonBody.HandleAsync<DraftChange>(request, async change =>
        {
            var cancellation = request.HttpContext.RequestAborted;
            var assignee = change.AssigneeId is null or ""
                ? null
                : (await people.ListAsync(cancellation)).FirstOrDefault(person => person.Id == change.AssigneeId);
            var draft = await store.FindAsync(id, cancellation);
            if (draft.Ok && change.AssigneeId is { Length: > 0 } && assignee?.Reaches(draft.Value.SectionPath) != true)
                return new Problem(text["draft.error.assignee"]).ToResult();
            var before = draft.Value;
            if (draft.Ok && change.State is { } state)
                draft = Enum.IsDefined(state)
                    ? await workflow.MoveAsync(id, state, cancellation, change.StopsSchedule)
                    : new Problem(text["draft.error.state"]);
            if (draft.Ok && change.AssigneeId is not null)
                draft = await workflow.AssignAsync(id, assignee, cancellation);
            if (draft.Ok)
                await notices.QueueAsync(before!, draft.Value);
            return ToResponse(draft);
        });

    private static Task<IResult> CommentAsync(string id, HttpRequest request, DraftComments comments) =>
        JsonBody.HandleAsync<NewComment>(request, async sent =>
            ToResponse(
                await comments.AddAsync(
                    id,
                    sent.Id,
                    sent.Text,
                    sent.Quote,
                    sent.Parent,
                    request.HttpContext.RequestAborted
                )
            )
        );

    private static Task<IResult> ResolveAsync(string id, string comment, HttpRequest request, DraftComments comments) =>
        JsonBody.HandleAsync<Resolution>(request, async sent =>
            ToResponse(await comments.ResolveAsync(id, comment, sent.IsResolved, request.HttpContext.RequestAborted))
        );

    private static Task<IResult> ShareAsync(string id, HttpRequest request, DraftWorkflow workflow, UiText text) =>
        JsonBody.HandleAsync<NewShare>(request, async sent =>
            sent.Hours is > 0 and <= MaxShareHours
                ? ToResponse(
                    await workflow.ShareAsync(id, TimeSpan.FromHours(sent.Hours), request.HttpContext.RequestAborted)
                )
                : new Problem(text["draft.error.hours", MaxShareHours]).ToResult()
        );

    private static async Task<IResult> CheckAsync(
        string id,
        DraftStore store,
        DraftChecker checker,
        CancellationToken cancellation
    )
    {
        var draft = await store.FindAsync(id, cancellation);
        return draft.Ok ? (await checker.DescribeAsync(draft.Value)).ToResult() : draft.Problem.ToResult();
    }

    private static Task<IResult> PublishAsync(string id, HttpRequest request, DraftPublisher publisher) =>
        JsonBody.HandleAsync<PublishOrder>(request, async order =>
            (await publisher.PublishAsync(id, order, request.HttpContext.RequestAborted)).ToResult()
        );

    private static IResult ToResponse(Result<Draft> draft) =>
        draft.Then<DraftReport>(found => DraftReport.Create(found)).ToResult();

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    internal sealed record NewDraft(
        JsonObject? Article,
        string? ArticleId,
        string? PageId,
        string? TranslateTo,
        bool IsPage,
        bool IsQuickFix
    );

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    internal sealed record DraftChange(DraftState? State, string? AssigneeId, bool? StopsSchedule);

    internal sealed record NewComment(string? Id, string? Text, string? Quote, string? Parent);

    internal sealed record Resolution([property: JsonRequired] bool IsResolved);

    internal sealed record NewShare(double Hours = DefaultShareHours);
}
