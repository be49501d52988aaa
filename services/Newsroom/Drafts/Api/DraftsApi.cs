using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The endpoints of drafts. Programs call them with a key, the editor's script with a session.</summary>
internal static class DraftsApi
{
    private const int DefaultShareHours = 72;
    private const int MaxShareHours = 30 * 24;

    public static void MapDraftsApi(this RouteGroupBuilder drafts)
    {
        MapReads(drafts.MapGroup("").Require(Permissions.Read));
        drafts.MapDraftHistoryApi();
        var writes = drafts.MapGroup("").Require(Permissions.Write);
        writes
            .MapPost("", CreateAsync)
            .AcceptsJson<NewDraft>()
            .WithSummary("Create a draft, or open the draft of a stored article or an item in review")
            .ProducesDraft()
            .Produces<DraftReport>(StatusCodes.Status201Created);
        MapChanges(writes.MapGroup("/{id}").HonourIfMatch());
    }

    /// <summary>Declares a response with a whole draft.</summary>
    public static RouteHandlerBuilder ProducesDraft(
        this RouteHandlerBuilder endpoint,
        int status = StatusCodes.Status200OK
    ) => endpoint.Produces<DraftReport>(status).SendsETag().MayReturnSecret("shareUrl");

    private static void MapReads(RouteGroupBuilder reads)
    {
        reads
            .MapGet("", ListAsync)
            .Paged(new StorePaging(DefaultLimit: 50, DraftLists.MaxLimit, "[0-9]+_.*"))
            .WithMetadata(
                new ApiParameter("view", "drafts (the default), mine, waiting or bin."),
                new ApiParameter("text", "Words that the draft contains."),
                new ApiParameter("section", "Name or path of a section."),
                new ApiParameter("state", "Draft, InReview, Returned, Ready, Published or Binned."),
                new ApiParameter("owner", "A part of the owner's name.")
            )
            .WithSummary("List drafts, the last changed first, without content and comments")
            .Produces<DraftList>();
        var one = reads.MapGroup("/{id}").ProducesProblem(404);
        one.MapGet("", async (string id, DraftStore store, CancellationToken cancellation) =>
                ToResponse(await store.FindAsync(id, cancellation))
            )
            .WithSummary("Read a draft")
            .ProducesDraft();
        one.MapGet("/check", CheckAsync)
            .SendsETag()
            .WithSummary("Check a draft before publishing")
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
            .ProducesDraft(StatusCodes.Status201Created);
        one.MapPut("/article", ReplaceAsync)
            .AcceptsJson<JsonObject>()
            .WithSummary("Replace the content of a draft; open editors follow")
            .ProducesDraft()
            .ProducesProblem(409)
            .ProducesProblem(413);
        one.MapPatch("", ChangeAsync)
            .AllowDiskReserve()
            .AcceptsJson<DraftChange>()
            .WithSummary("Set the state or the assignee of a draft")
            .ProducesDraft()
            .ProducesProblem(409);
        one.MapDelete("", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
                (await workflow.DeleteAsync(id, cancellation)).Problem?.ToResult() ?? Results.NoContent()
            )
            .WithSummary("Delete a draft that is in the bin")
            .Produces(204)
            .ProducesProblem(409);
        one.MapPost("/comments", CommentAsync)
            .AcceptsJson<NewComment>()
            .WithSummary("Add a comment for colleagues")
            .ProducesDraft();
        one.MapPatch("/comments/{comment}", ResolveAsync)
            .AcceptsJson<Resolution>()
            .WithSummary("Resolve or reopen a comment")
            .ProducesDraft();
        one.MapPost("/share", ShareAsync)
            .AcceptsJson<NewShare>(isOptional: true)
            .WithSummary("Create a share link for the preview, in place of the earlier one")
            .ProducesDraft()
            .ReturnsSecret();
        one.MapDelete("/share", async (string id, DraftWorkflow workflow, CancellationToken cancellation) =>
                ToResponse(await workflow.ShareAsync(id, null, cancellation))
            )
            .WithSummary("Remove the share link")
            .ProducesDraft();
        one.MapPost("/publish", PublishAsync)
            .Require(Permissions.Publish)
            .AcceptsJson<PublishOrder>(isOptional: true)
            .WithSummary("Publish or schedule a draft")
            .Produces<PublishReport>()
            .ProducesProblem(409)
            .ProducesProblem(422);
    }

    private static async Task<IResult> ListAsync(HttpRequest request, PageQuery page, DraftLists lists, UiText text)
    {
        var query = request.Query;
        var state = Enum.GetValues<DraftState>()
            .Cast<DraftState?>()
            .FirstOrDefault(known => known.ToString()!.Equals(query["state"], StringComparison.OrdinalIgnoreCase));
        if (state is null && query.ContainsKey("state"))
            return new Problem(text["draft.error.state"]).At("state").ToResult();
        var filter = new DraftFilter(query["view"], query["text"], query["section"], state, query["owner"], page.After)
        {
            Limit = page.Limit,
        };
        return (await lists.ListAsync(filter, request.HttpContext.RequestAborted))
            .Then<DraftList>(found => new DraftList([.. found.Drafts.Select(DraftReport.Summarize)], found.Next))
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
                    ? await workflow.MoveAsync(
                        id,
                        state,
                        cancellation,
                        change.StopsSchedule,
                        DraftPrecondition.Find(request)
                    )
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
        {
            var guarded = order with { Version = order.Version ?? DraftPrecondition.Find(request) };
            return (await publisher.PublishAsync(id, guarded, request.HttpContext.RequestAborted)).ToResult();
        });

    private static IResult ToResponse(Result<Draft> draft) =>
        draft.Then<DraftReport>(found => DraftReport.Create(found)).ToResult();

    /// <summary>One page of drafts.</summary>
    /// <param name="Drafts">The drafts, without their content and comments.</param>
    /// <param name="Next">The value of <c>after</c> for the next page; absent on the last one.</param>
    internal sealed record DraftList(IReadOnlyList<DraftReport> Drafts, string? Next);

    /// <summary>The content of a new draft, or the article or page whose draft is opened.</summary>
    /// <param name="Article">The content of a new article. It is checked when the draft is published.</param>
    /// <param name="ArticleId">In place of <c>article</c>: a stored article, or an item in review.</param>
    /// <param name="PageId">In place of <c>article</c>: an existing static page.</param>
    /// <param name="TranslateTo">With <c>articleId</c>: opens its translation into the language of an edition.</param>
    /// <param name="IsPage">
    /// With <c>article</c>: makes a static page from headline, standfirst, body, pictures and language. The slug is
    /// its path.
    /// </param>
    /// <param name="IsQuickFix">With <c>articleId</c>: a draft of the live text, beside the shared draft.</param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    internal sealed record NewDraft(
        JsonObject? Article,
        string? ArticleId,
        string? PageId,
        string? TranslateTo,
        bool IsPage = false,
        bool IsQuickFix = false
    );

    /// <summary>A step in a draft's review. A field that is left out stays as it is.</summary>
    /// <param name="State">Any but <c>Published</c>. <c>Draft</c> also takes it out of the bin.</param>
    /// <param name="AssigneeId">The person whose turn it is, from <c>/api/people</c>; empty for nobody.</param>
    /// <param name="StopsSchedule">
    /// With <c>Binned</c> or <c>Returned</c>: also takes the text off the schedule. Otherwise it still comes out.
    /// </param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    internal sealed record DraftChange(DraftState? State, string? AssigneeId, bool? StopsSchedule);

    /// <summary>A remark for colleagues, which readers never see.</summary>
    /// <param name="Id">Your own id of up to 64 characters. Sending it again adds nothing.</param>
    /// <param name="Text">Plain text of 1 to 10,000 characters.</param>
    /// <param name="Quote">The passage of the draft that is meant.</param>
    /// <param name="Parent">Id of the comment to reply to, which must not be a reply itself.</param>
    internal sealed record NewComment(string? Id, string? Text, string? Quote, string? Parent);

    /// <summary>The new state of a comment on a draft.</summary>
    /// <param name="IsResolved">True marks it as dealt with, and false opens it again.</param>
    internal sealed record Resolution([property: JsonRequired] bool IsResolved);

    /// <summary>The terms of a share link.</summary>
    /// <param name="Hours">
    /// Its lifetime, up to <see cref="MaxShareHours"/>; by default <see cref="DefaultShareHours"/>.
    /// </param>
    internal sealed record NewShare(double Hours = DefaultShareHours);
}
