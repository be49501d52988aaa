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
            .Declare(SectionReach.None);
        var wholeSite = MapGroup(routes, SectionReach.Site);
        MapBans(wholeSite);
        wholeSite
            .MapDelete("/comments/guests/{id}", async (string id, CommentDeleter deleter) =>
                Confirm(await deleter.EraseGuestAsync(id))
            )
            .Audit("comment.guestErased")
            .WithSummary("Erase the author of an imported comment, with all comments and messages of that address")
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
            .WithMetadata(new PersonLookup("Give a member's id as author, or an e-mail address or words as q."))
            .WithSummary("List the comments that wait for a decision, with view=all the newest, or search with q")
            .ProducesProblem(400);
        api.MapGet("/comments/{id}", async (string id, HttpRequest request, CommentLister lister) =>
                Respond(await lister.FindAsync(id, GetSections(request)))
            )
            .WithSummary("Read a comment with its reports and its author's record");
        api.MapPost("/comments", (HttpRequest request, Moderator moderator, CommentLister lister) =>
                HandleAsync(request, async (StaffComment body) =>
                {
                    var stored = await moderator.WriteAsync(body, GetSections(request));
                    if (!stored.Ok)
                        return stored.Problem;
                    await ApiAudit.RecordAsync(request, "comment.written", stored.Value.Id);
                    return await lister.FindAsync(stored.Value.Id, sections: null);
                })
            )
            .Accepts<StaffComment>("application/json")
            .WithSummary("Publish a comment with the staff badge")
            .ProducesProblem(400)
            .ProducesProblem(409);
        api.MapPost("/comments/decisions", (HttpRequest request, Moderator moderator) =>
                HandleAsync(request, async (CommentOrder body) =>
                {
                    var outcomes = await moderator.DecideAsync(body, GetSections(request));
                    foreach (var done in outcomes.Value?.Where(outcome => outcome.Detail is null) ?? [])
                        await ApiAudit.RecordAsync(request, body.GetAuditAction(), body.GetAuditSubject(done.Id));
                    return outcomes;
                })
            )
            .AllowDiskReserve()
            .Accepts<CommentOrder>("application/json")
            .WithSummary("Approve, reject, feature, unfeature or delete comments; the response has each outcome")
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
            .WithSummary("Read the state of an article's thread");
        api.MapPut("/comments/threads/{id}", (string id, HttpRequest request, Moderator moderator) =>
                HandleAsync(request, (ThreadChange body) => moderator.ChangeThreadAsync(id, body, GetSections(request)))
            )
            .AllowDiskReserve()
            .Accepts<ThreadChange>("application/json")
            .Audit("comment.threadChanged")
            .WithSummary("Open, pre-moderate, close or hide an article's thread")
            .ProducesProblem(400);
    }

    private static void MapBans(RouteGroupBuilder api)
    {
        api.MapGet("/comments/bans", (BanDesk desk) => desk.ListBannedAsync())
            .Paged(new HostPaging())
            .WithMetadata(new PersonLookup("GET /api/comments/authors/{id} has the ban of one member."))
            .WithSummary("List the members whose ban is running");
        api.MapPut("/comments/authors/{id}/ban", (string id, HttpRequest request, BanDesk desk) =>
                HandleAsync(request, async (BanOrder body) =>
                {
                    var banned = await desk.BanAsync(id, body);
                    if (banned.Ok)
                        await ApiAudit.RecordAsync(request, "comment.banned", $"{id} {body.Reason}");
                    return banned;
                })
            )
            .AllowDiskReserve()
            .Accepts<BanOrder>("application/json")
            .WithSummary("Ban a member from commenting, and optionally remove all their comments")
            .ProducesProblem(400);
        api.MapDelete("/comments/authors/{id}/ban", async (string id, bool? restoreComments, BanDesk desk) =>
                Respond(await desk.LiftAsync(id, restoreComments == true))
            )
            .Audit("comment.unbanned")
            .WithSummary("Lift a ban, and optionally bring back the comments that it removed");
        api.MapPut("/comments/authors/{id}/watch", async (string id, BanDesk desk) =>
                Respond(await desk.WatchAsync(id, isWatched: true))
            )
            .Audit("comment.watched")
            .WithSummary("Hold all new comments of a member");
        api.MapDelete("/comments/authors/{id}/watch", async (string id, BanDesk desk) =>
                Respond(await desk.WatchAsync(id, isWatched: false))
            )
            .Audit("comment.unwatched")
            .WithSummary("Stop holding all new comments of a member");
    }

    private static void MapMessages(RouteGroupBuilder api)
    {
        api.MapGet(
                "/comments/messages",
                async (bool? handled, PageQuery page, HttpRequest request, MessageInbox inbox) =>
                    Respond(await inbox.ListAsync(handled == true, page.After, GetSections(request), page.Limit))
            )
            .Paged(Pages)
            .WithMetadata(new PersonLookup("Read its pages, and compare the field email."))
            .WithSummary("List the open or the handled messages of the contact form, the newest first");
        api.MapGet("/comments/messages/{id}", async (string id, HttpRequest request, MessageInbox inbox) =>
                Respond(await inbox.FindAsync(id, GetSections(request)))
            )
            .WithSummary("Read a message");
        api.MapPut("/comments/messages/{id}/handled", async (string id, HttpRequest request, MessageInbox inbox) =>
                Confirm(await inbox.MarkAsync(id, isHandled: true, GetSections(request)))
            )
            .WithSummary("Mark a message as handled");
        api.MapDelete("/comments/messages/{id}/handled", async (string id, HttpRequest request, MessageInbox inbox) =>
                Confirm(await inbox.MarkAsync(id, isHandled: false, GetSections(request)))
            )
            .WithSummary("Open a handled message again");
        api.MapDelete("/comments/messages/{id}", async (string id, HttpRequest request, MessageInbox inbox) =>
                Confirm(await inbox.DeleteAsync(id, GetSections(request)))
            )
            .Audit("comment.messageDeleted")
            .WithSummary("Delete a message");
    }

    private static Results<NoContent, ProblemHttpResult> Confirm(Problem? problem) =>
        problem is null ? TypedResults.NoContent() : problem.ToHttpResult();
}
