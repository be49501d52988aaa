using Broadsheet.Api;
using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Comments;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.HttpResults;
using static Broadsheet.Api.RequestActor;
using static Broadsheet.Audience.Api.ApiResponse;

namespace Broadsheet.Audience.Comments;

/// <summary>Moderation and the inbox below <c>/api/comments</c>. The newsroom uses these endpoints too.</summary>
internal static class CommentsApi
{
    private static readonly StorePaging Pages = new(DeskReach.PageSize, MaxLimit: 500, "[0-9]{19}.+")
    {
        AcceptsAnyLimit = true,
    };

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapSettings(CommentSettings.Record);
        var bySection = MapGroup(routes, SectionReach.Handler);
        MapComments(bySection);
        MapThreads(bySection);
        MapMessages(bySection);
        bySection
            .MapGet("/comments/authors/{id}", async (string id, BanDesk desk) => Respond(await desk.FindAsync(id)))
            .WithSummary("Read the record of a member who has commented")
            .WithDescription(
                "It has the numbers of published and rejected comments, and any ban in force. A member who has never "
                    + "commented gets 404."
            )
            .Declare(SectionReach.None);
        var wholeSite = MapGroup(routes, SectionReach.Site);
        MapBans(wholeSite);
        wholeSite
            .MapDelete("/comments/guests/{id}", async (string id, CommentDeleter deleter) =>
                Confirm(await deleter.EraseGuestAsync(id))
            )
            .Audit("comment.guestErased")
            .WithSummary("Erase the author of an imported comment, with all comments and messages of that address")
            .WithDescription(
                "This cannot be undone. The response is 404 if the comment has no e-mail address. It is 409 if the "
                    + "address is a subscriber's or a member's: erase that person instead, which deletes the comments "
                    + "too."
            )
            .ProducesProblem(409);
    }

    private static RouteGroupBuilder MapGroup(IEndpointRouteBuilder routes, SectionReach reach) =>
        routes.GetApi(reach).RequireScope(KeyScope.Comments).ProducesProblem(404).ProducesProblem(503);

    private static void MapComments(RouteGroupBuilder api)
    {
        api.MapGet(
                "/comments",
                async (
                    string? view,
                    string? article,
                    string? author,
                    PageQuery page,
                    string? q,
                    string? addressHash,
                    HttpRequest request,
                    CommentLister lister
                ) =>
                    Respond(
                        await lister.ListAsync(
                            new(view, article, author, page.After) { Search = q, AddressHash = addressHash },
                            GetSections(request),
                            page.Limit
                        )
                    )
            )
            .Paged(Pages)
            .WithMetadata(new SingleLookup("Give a member's id as author, or an e-mail address or words as q."))
            .WithSummary("List the comments that wait for a decision, with view=all the newest, or search with q")
            .WithDescription(
                "The queue has held and reported comments. A search reads for five seconds at most, so follow the next "
                    + "page even if one is empty."
            )
            .WithMetadata(
                new ApiParameter(
                    "view",
                    "`queued` (the default) for the comments that wait, or `all` for all, the newest first. A search "
                        + "always covers all."
                ),
                new ApiParameter("article", "The id of an article, for its comments only."),
                new ApiParameter("author", "The id of a member, for their comments only."),
                new ApiParameter(
                    "q",
                    "Words that must all occur in the name, the text or an earlier text, in any case. A whole e-mail "
                        + "address finds the comments of that address instead."
                ),
                new ApiParameter(
                    "addressHash",
                    "The hash of an e-mail address, which is also its subscriber's `id`. It finds the comments of "
                        + "that address without putting it in a URL."
                )
            )
            .ProducesProblem(400);
        api.MapGet("/comments/{id}", async (string id, HttpRequest request, CommentLister lister) =>
                Respond(await lister.FindAsync(id, GetSections(request)))
            )
            .WithSummary("Read a comment with its reports and its author's record")
            .WithDescription(
                "Only a comment that waits for a decision has its reports. The response is 404 if its author has "
                    + "deleted it."
            );
        MapModeration(api);
    }

    private static void MapModeration(RouteGroupBuilder api)
    {
        api.MapPost("/comments", (HttpRequest request, Moderator moderator, CommentLister lister) =>
                HandleAsync(request, async (StaffComment body) =>
                {
                    var stored = await moderator.WriteAsync(body, GetSections(request));
                    if (!stored.Ok)
                        return stored.Problem;
                    ApiAudit.Note(request, "comment.written", stored.Value.Id);
                    return await lister.FindAsync(stored.Value.Id, sections: null);
                })
            )
            .Accepts<StaffComment>("application/json")
            .AuditNotedActs()
            .WithSummary("Publish a comment with the staff badge")
            .WithDescription(
                "It appears at once, even in a closed thread. The response is 409 if the article is off the site, its "
                    + "section has no comments, or `replyTo` is not a published comment of the article."
            )
            .ProducesProblem(400)
            .ProducesProblem(409);
        api.MapPost("/comments/decisions", (HttpRequest request, Moderator moderator) =>
                HandleAsync(request, async (CommentOrder body) =>
                {
                    var outcomes = await moderator.DecideAsync(body, GetSections(request));
                    foreach (var done in outcomes.Value?.Where(outcome => outcome.Detail is null) ?? [])
                        ApiAudit.Note(request, body.GetAuditAction(), body.GetAuditSubject(done.Id));
                    return outcomes;
                })
            )
            .AllowDiskReserve()
            .Accepts<CommentOrder>("application/json")
            .AuditNotedActs()
            .WithSummary("Approve, reject, feature, unfeature or delete comments; the response has each outcome")
            .WithDescription(
                "It applies one `action` to up to 100 `ids`, and a rejection needs a `reason`. The response is 200 "
                    + "even if some fail, so check the `status` of each. Send `seen` and `seenEdits` to skip comments "
                    + "that were decided or edited since you read them."
            )
            .ProducesProblem(400);
    }

    private static void MapThreads(RouteGroupBuilder api)
    {
        api.MapGet(
                "/comments/threads/{id}",
                async (string id, HttpRequest request, DeskReach reach, ThreadStore threads) =>
                {
                    var article = await reach.FindAsync(id, GetSections(request));
                    return Respond<ThreadDetails>(
                        article.Ok ? await threads.DescribeAsync(article.Value) : article.Problem
                    );
                }
            )
            .WithSummary("Read the state of an article's thread")
            .WithDescription(
                "It tells whether readers can write and read the comments. `GET /api/comments?view=all&article=ID` "
                    + "lists them."
            );
        api.MapPut("/comments/threads/{id}", (string id, HttpRequest request, Moderator moderator) =>
                HandleAsync(request, (ThreadChange body) => moderator.ChangeThreadAsync(id, body, GetSections(request)))
            )
            .AllowDiskReserve()
            .Accepts<ThreadChange>("application/json")
            .Audit("comment.threadChanged")
            .WithSummary("Open, pre-moderate, close or hide an article's thread")
            .WithDescription(
                "No comment is deleted. Opening or pre-moderating a thread restarts the days until it closes."
            )
            .ProducesProblem(400);
    }

    private static void MapBans(RouteGroupBuilder api)
    {
        api.MapGet("/comments/bans", (BanDesk desk) => desk.ListBannedAsync())
            .Paged(new HostPaging())
            .WithMetadata(new SingleLookup("GET /api/comments/authors/{id} has the ban of one member."))
            .WithSummary("List the members whose ban is running")
            .WithDescription(
                "Bans that have ended or were lifted are left out. The ban of an erased member stays until it ends."
            );
        api.MapPut("/comments/authors/{id}/ban", (string id, HttpRequest request, BanDesk desk) =>
                HandleAsync(request, async (BanOrder body) =>
                {
                    var banned = await desk.BanAsync(id, body);
                    if (banned.Ok)
                        ApiAudit.Note(request, "comment.banned", $"{id} {body.Reason}");
                    return banned;
                })
            )
            .AllowDiskReserve()
            .Accepts<BanOrder>("application/json")
            .AuditNotedActs()
            .WithSummary("Ban a member from commenting, and optionally remove all their comments")
            .WithDescription(
                "It needs a `reason`, and replaces any earlier ban. Without an `end` it lasts until you lift it. A "
                    + "member who has never commented gets 404."
            )
            .ProducesProblem(400);
        api.MapDelete("/comments/authors/{id}/ban", async (string id, bool? restoreComments, BanDesk desk) =>
                Respond(await desk.LiftAsync(id, restoreComments == true))
            )
            .Audit("comment.unbanned")
            .WithSummary("Lift a ban, and optionally bring back the comments that it removed")
            .WithDescription(
                "It also succeeds after a ban has ended by itself, so that you can still restore the comments."
            )
            .WithMetadata(
                new ApiParameter(
                    "restoreComments",
                    "With `true`, the comments that any ban of this member has removed come back. By default they "
                        + "stay removed."
                )
            );
        api.MapPut("/comments/authors/{id}/watch", async (string id, BanDesk desk) =>
                Respond(await desk.WatchAsync(id, isWatched: true))
            )
            .Audit("comment.watched")
            .WithSummary("Hold all new comments of a member")
            .WithDescription(
                "Each one then waits for an editor's decision. Published comments stay. A member who has never "
                    + "commented gets 404."
            );
        api.MapDelete("/comments/authors/{id}/watch", async (string id, BanDesk desk) =>
                Respond(await desk.WatchAsync(id, isWatched: false))
            )
            .Audit("comment.unwatched")
            .WithSummary("Stop holding all new comments of a member")
            .WithDescription("Comments that are already held still wait for a decision.");
    }

    private static void MapMessages(RouteGroupBuilder api)
    {
        api.MapGet(
                "/comments/messages",
                async (bool? handled, PageQuery page, HttpRequest request, MessageInbox inbox) =>
                    Respond(await inbox.ListAsync(handled == true, page.After, GetSections(request), page.Limit))
            )
            .Paged(Pages)
            .WithMetadata(new SingleLookup("Read its pages, and compare the field email."))
            .WithSummary("List the open or the handled messages of the contact form, the newest first")
            .WithDescription("A key with a section limit gets only the messages about articles of its sections.")
            .WithMetadata(
                new ApiParameter(
                    "handled",
                    "With `true`, the list has the handled messages. By default it has the open ones."
                )
            );
        api.MapGet("/comments/messages/{id}", async (string id, HttpRequest request, MessageInbox inbox) =>
                Respond(await inbox.FindAsync(id, GetSections(request)))
            )
            .WithSummary("Read a message")
            .WithDescription(
                "A message about an article has the `version` that its sender read, and the article's `currentVersion`."
            );
        api.MapPut("/comments/messages/{id}/handled", async (string id, HttpRequest request, MessageInbox inbox) =>
                Confirm(await inbox.MarkAsync(id, isHandled: true, GetSections(request)))
            )
            .WithSummary("Mark a message as handled")
            .WithDescription(
                "It moves from the open messages to those that `handled=true` lists. Its sender gets no mail."
            );
        api.MapDelete("/comments/messages/{id}/handled", async (string id, HttpRequest request, MessageInbox inbox) =>
                Confirm(await inbox.MarkAsync(id, isHandled: false, GetSections(request)))
            )
            .WithSummary("Open a handled message again")
            .WithDescription("It returns to the default list, at the place of the time at which it was sent.");
        api.MapDelete("/comments/messages/{id}", async (string id, HttpRequest request, MessageInbox inbox) =>
                Confirm(await inbox.DeleteAsync(id, GetSections(request)))
            )
            .Audit("comment.messageDeleted")
            .WithSummary("Delete a message")
            .WithDescription(
                "This cannot be undone. To keep a message but take it off the open list, mark it as handled."
            );
    }

    private static Results<NoContent, ProblemHttpResult> Confirm(Problem? problem) =>
        problem is null ? TypedResults.NoContent() : problem.ToHttpResult();
}
