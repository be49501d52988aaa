using System.Text.Json.Nodes;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.Planning;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The endpoints of drafts. Programs call them with a key, the editor's script with a session.</summary>
internal static class DraftsApi
{
    public static void MapDraftsApi(this RouteGroupBuilder drafts)
    {
        MapReads(drafts.MapGroup("").Require(Permissions.Read));
        drafts.MapDraftHistoryApi();
        drafts.MapOrders();
        var writes = drafts.MapGroup("").Require(Permissions.Write);
        writes
            .MapPost("", CreateAsync)
            .AcceptsJson<NewDraft>()
            .WithSummary("Create a draft, or open the draft of a stored article or an item in review")
            .WithDescription(
                "New content gets status 201, and is checked only when you publish it. With `articleId` or `pageId` "
                    + "the status is 200. A draft holds only content: `guid`, `formerUrls`, `notes` and the times of a "
                    + "published article are ignored, and a future `embargo` gets 400. A key with the scopes `read` "
                    + "and `write` has an editor's rights over drafts."
            )
            .ProducesDraft()
            .Produces<DraftReport>(StatusCodes.Status201Created);
        MapChanges(writes.MapGroup("/{id}").HonourIfMatch());
    }

    /// <summary>Declares a response with a whole draft.</summary>
    public static RouteHandlerBuilder ProducesDraft(
        this RouteHandlerBuilder endpoint,
        int status = StatusCodes.Status200OK
    ) => endpoint.Produces<DraftReport>(status).SendsETag("revision").MayReturnSecret("shareUrl");

    private static void MapReads(RouteGroupBuilder reads)
    {
        reads
            .MapGet("", DraftListApi.ListAsync)
            .Paged(new StorePaging(DefaultLimit: 50, DraftLists.MaxLimit, "[0-9]+_.*"))
            .WithMetadata(DraftListApi.Parameters)
            .WithSummary("List drafts, the last changed first, without content and comments")
            .WithDescription(
                "By default it has the drafts that are neither published nor in the bin. If you give several filters, "
                    + "a draft must match all."
            )
            .Produces<DraftList>();
        var one = reads.MapGroup("/{id}").ProducesProblem(404);
        one.MapGet("", async (string id, DraftStore store, CancellationToken cancellation) =>
                ToResponse(await store.FindAsync(id, cancellation))
            )
            .WithSummary("Read a draft")
            .WithDescription(
                "The response has its content in `article`, its state in the review, and the comments of colleagues."
            )
            .ProducesDraft();
        one.MapGet("/check", CheckAsync)
            .SendsETag()
            .WithSummary("Check a draft before publishing")
            .WithDescription(
                "It changes nothing. The response has the checklist, the changes that readers will get, and "
                    + "`conflicts` with other people's edits. A checklist item with `isRequired` stops publishing."
            )
            .Produces<PublishCheck>();
    }

    private static void MapChanges(RouteGroupBuilder one)
    {
        one.MapPost("/copy", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
                await workflow.CopyAsync(id, cancellation) is var copy && copy.Ok
                    ? Results.Created($"/api/drafts/{copy.Value.Id}", DraftReport.Create(copy.Value))
                    : ToResponse(copy)
            )
            .WithSummary("Create a draft with the same content, but without slug, story, source and urgency")
            .WithDescription(
                "The copy belongs to the caller. It has none of the original's comments or earlier texts, and becomes "
                    + "a new article or page when you publish it."
            )
            .ProducesDraft(StatusCodes.Status201Created);
        one.MapPut("/article", ReplaceAsync)
            .AcceptsJson<JsonObject>()
            .WithSummary("Replace the content of a draft; open editors follow")
            .WithDescription(
                "Fields that you leave out are cleared, except `restrictedTo` and `translationOf`. An empty object "
                    + $"gets 400, and a body over {JsonBody.MaxBytes / 1_000_000} MB 413. Status 409 means that "
                    + "somebody saved at the same moment: repeat the request."
            )
            .WithMetadata(
                new ApiParameter(
                    "version",
                    "The version that you read; the response is 412 if the draft has another. It takes precedence "
                        + "over `If-Match`."
                )
            )
            .ProducesDraft()
            .ProducesProblem(409)
            .ProducesProblem(413);
        one.MapPatch("", ChangeAsync)
            .AllowDiskReserve()
            .AcceptsJson<DraftChange>()
            .WithSummary("Set the state, the assignee or the plan of a draft")
            .WithDescription(
                "`Binned` and `Returned` leave a scheduled text on the schedule, unless you send `stopsSchedule`. A "
                    + "step that the draft's state does not allow gets 409, and an assignee who cannot reach its "
                    + "section 400. A new `plannedDay` for a scheduled or published story gets 409."
            )
            .ProducesDraft()
            .ProducesProblem(409);
        one.MapDelete("", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
                (await workflow.DeleteAsync(id, cancellation)).Problem?.ToResult() ?? Results.NoContent()
            )
            .WithSummary("Delete a draft that is in the bin")
            .WithDescription(
                "This cannot be undone, but a published article stays. Any other draft gets 409: set its `state` to "
                    + "`Binned` first."
            )
            .Produces(204)
            .ProducesProblem(409);
        MapComments(one);
        MapSharingAndPublishing(one);
    }

    private static void MapComments(RouteGroupBuilder one)
    {
        one.MapPost("/comments", CommentAsync)
            .AcceptsJson<NewComment>()
            .WithSummary("Add a comment for colleagues")
            .WithDescription(
                "Readers never see it. A draft holds 1,000 comments or 500,000 characters of them, and then responds "
                    + "with 409. An unknown `parent` gets 404. `@` before a person's name notifies them."
            )
            .ProducesDraft();
        one.MapPatch("/comments/{comment}", ResolveAsync)
            .AcceptsJson<Resolution>()
            .WithSummary("Resolve or reopen a comment")
            .WithDescription("The comment and its replies stay in the draft. The response has the whole draft.")
            .ProducesDraft();
    }

    private static void MapSharingAndPublishing(RouteGroupBuilder one)
    {
        one.MapPost("/share", ShareAsync)
            .AcceptsJson<NewShare>(isOptional: true)
            .WithSummary("Create a share link for the preview, in place of the earlier one")
            .WithDescription(
                "Anybody who has `shareUrl` can read the preview without signing in. The link lasts "
                    + $"{NewShare.DefaultHours} hours by default, and ends when the text comes out. "
                    + "A repetition with the "
                    + "same `Idempotency-Key` gets 409 instead of the link."
            )
            .ProducesDraft()
            .ReturnsSecret();
        one.MapDelete("/share", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
                ToResponse(await workflow.ShareAsync(id, null, cancellation))
            )
            .WithSummary("Remove the share link")
            .WithDescription("The link stops working at once. The request also succeeds for a draft without one.")
            .ProducesDraft();
        one.MapPost("/publish", PublishAsync)
            .Unwatched("The stored order has its own entry.")
            .Require(Permissions.Publish)
            .AcceptsJson<PublishOrder>(isOptional: true)
            .WithSummary("Publish or schedule a draft")
            .WithDescription(
                "Of a stored article only the edited fields are sent, so other people's changes stay. If somebody has "
                    + "changed one of those fields, the response is 409 unless you send `overwrites`. Status 422 has "
                    + "the `checklist` that stops it. The article's receipts tell when readers see it. If a service "
                    + "stops responding on the way, the site finishes the order by itself."
            )
            .Produces<PublishReport>()
            .ProducesProblem(409)
            .ProducesProblem(422);
    }

    private static Task<IResult> CreateAsync(
        HttpRequest request,
        StoryPlanner planner,
        DraftOpener opener,
        PageDrafts pages,
        DraftTranslator translator,
        DraftInput input,
        UiText text
    ) => JsonBody.HandleAsync<NewDraft>(request, async sent =>
        {
            var cancellation = request.HttpContext.RequestAborted;
            var isPlanned = !sent.ToPlan().IsEmpty || sent.AssigneeId is not null;
            if (isPlanned && (sent.ArticleId ?? sent.PageId) is not null)
                return new Problem(text["plan.error.existing"]).ToResult();
            var draft = sent switch
            {
                { ArticleId: null, PageId: null, TranslateTo: null, IsQuickFix: false } => input.Check(
                    sent.Article ?? [],
                    request.HttpContext,
                    "article."
                )
                    ?? await planner.CreateAsync(
                        sent.Article ?? [],
                        sent.ToPlan(),
                        sent.AssigneeId,
                        cancellation,
                        sent.IsPage
                    ),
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
                        ?? await workflow.ReplaceAsync(
                            id,
                            article,
                            version ?? DraftPrecondition.Find(request),
                            request.HttpContext.RequestAborted
                        )
                ));

    private static Task<IResult> ChangeAsync(
        string id,
        HttpRequest request,
        DraftStore store,
        DraftWorkflow workflow,
        StoryPlanner planner,
        PeopleDirectory people,
        DraftNotifier notices,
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
            var plan = change.ToPlan();
            if (draft.Ok && await planner.CheckAsync(draft.Value, plan) is { } unplannable)
                return unplannable.ToResult();
            if (draft.Ok && change.State is { } state)
                draft = Enum.IsDefined(state)
                    ? await workflow.MoveAsync(
                        id,
                        state,
                        cancellation,
                        change.StopsSchedule,
                        DraftPrecondition.Find(request)
                    )
                    : new Problem(text["draft.error.state"]);
            if (draft.Ok && !plan.IsEmpty)
                draft = await planner.ChangeAsync(before!, plan, cancellation);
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
                    sent.Id ?? Idempotency.FindId(request.HttpContext),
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
            sent.Hours is > 0 and <= NewShare.MaxHours
                ? ToResponse(
                    await workflow.ShareAsync(id, TimeSpan.FromHours(sent.Hours), request.HttpContext.RequestAborted)
                )
                : new Problem(text["draft.error.hours", NewShare.MaxHours]).ToResult()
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
        {
            var guarded = order with { Version = order.Version ?? DraftPrecondition.Find(request) };
            return (await publisher.PublishAsync(id, guarded, request.HttpContext.RequestAborted)).ToResult();
        });

    private static IResult ToResponse(Result<Draft> draft) =>
        draft.Then<DraftReport>(found => DraftReport.Create(found)).ToResult();
}
