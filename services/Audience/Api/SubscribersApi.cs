using System.Text.Json.Nodes;
using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Audience.Account;
using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Lists;
using Broadsheet.Clients.Audience;
using Broadsheet.Hosting.Disk;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.HttpResults;
using static Broadsheet.Audience.Api.ApiResponse;

namespace Broadsheet.Audience.Api;

/// <summary>
/// Lets other systems keep the mailing list. A subscriber's id is the hash of the address, so its parameter is not
/// named <c>id</c>, which the audit log would record.
/// </summary>
internal static class SubscribersApi
{
    private const string Json = "application/json";
    private const string SubscriberId = "[0-9a-f]{32}";

    private static readonly StorePaging Pages = new(AudienceClient.PageSize, MaxLimit: 500) { AcceptsAnyLimit = true };

    private static readonly SingleLookup Lookup = new(
        "POST /api/subscribers/search finds a subscriber by e-mail address, "
            + "and GET /api/subscribers/{subscriber} by id."
    );

    public static void MapSubscribersApi(this IEndpointRouteBuilder routes)
    {
        var api = routes
            .GetApi(SectionReach.Site)
            .RequireScope(KeyScope.Subscribers)
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(503);
        MapReading(api);
        MapChanges(api);
        api.MapGet("/sendings", async (DateTimeOffset? before, PageQuery page, SendingDesk desk) =>
                Respond(await desk.ListMailAsync(before, page))
            )
            .Paged(Pages with { HasNextField = false })
            .WithSummary("List the sendings of mail by the time at which they were due, the latest first")
            .WithDescription(
                "Push notifications are not in this list. `GET /api/sendings/{id}` names the readers whom a mail has "
                    + "not reached."
            )
            .WithMetadata(new ApiParameter("before", "Only sendings that were due before this time (RFC 3339)."));
        api.MapGet("/sendings/{id}", async (string id, PageQuery page, FailureDesk desk) =>
                Respond(await desk.ReadAsync(id, page.After, page.Limit))
            )
            .Paged(Pages with { CursorPattern = SubscriberId })
            .WithMetadata(Lookup)
            .WithSummary("Read a sending's counts, and the readers who lack its mail with the relay's replies")
            .WithDescription(
                "Only the list of these readers is paged. It has mails that wait, that the relay has rejected, and "
                    + "whose outcome is unknown."
            );
    }

    private static void MapReading(RouteGroupBuilder api)
    {
        api.MapGet("/subscribers", async (SubscriberDesk desk, string? newsletter, PageQuery page) =>
                Respond(await desk.ListAsync(newsletter, page.After, page.Limit))
            )
            .Paged(new StorePaging(DefaultLimit: 100, MaxLimit: 1000, SubscriberId))
            .WithMetadata(Lookup)
            .WithSummary("List all addresses, or those that get a newsletter")
            .WithDescription(
                "The list is sorted by id. To find one reader, use `POST /api/subscribers/search`; a filter such as "
                    + "`email` gets 400 here."
            )
            .WithMetadata(
                new ApiParameter(
                    "newsletter",
                    "The id of a newsletter in the site's settings. By default all addresses are listed."
                )
            );
        api.MapPost("/subscribers/search", (HttpRequest request, SubscriberDesk desk) =>
                HandleAsync(request, (MemberAddress body) => desk.SearchAsync(body.Email))
            )
            .ChangesNothing()
            .AllowDiskReserve()
            .Accepts<MemberAddress>(Json)
            .WithSummary("Find the subscriber with an e-mail address")
            .WithDescription(
                "It changes nothing. The whole address must match, or the response is 404. It travels in the body, so "
                    + "that no log has it."
            );
        api.MapGet("/subscribers/{subscriber}", async (string subscriber, SubscriberDesk desk) =>
                Respond(await desk.ReadAsync(subscriber))
            )
            .WithSummary("Read a subscriber with the time and origin of each choice")
            .WithDescription(
                "The field `newsletters` has those that are sent now, and `choices` the consents and opt-outs that "
                    + "stand. An erased subscriber gets 404."
            );
        api.MapGet("/subscribers/export", ReaderCsv.Export)
            .Produces<string>(200, "text/csv")
            .Audit("readers.exported")
            .WithMetadata(Lookup)
            .WithSummary("Export the mailing list as CSV")
            .WithDescription(
                "The columns are `email`, `subscribed`, `newsletters`, `suppression` and `joined`. The audit log "
                    + "records each download."
            );
        api.MapGet("/subscribers/{subscriber}/export", ExportAsync)
            .Produces<JsonObject>()
            .WithSummary("Export a subscriber's choices, consents and recent mails")
            .WithDescription(
                "Use this JSON document to answer a reader's request for their data. An erased subscriber gets 404."
            );
    }

    private static void MapChanges(RouteGroupBuilder api)
    {
        api.MapPost("/subscribers/subscribe", (HttpRequest request, SubscriberDesk desk) =>
                HandleAsync(request, (ChoiceRequest body) => desk.ChooseAsync(body, isSubscribed: true))
            )
            .Accepts<ChoiceRequest>(Json)
            .Audit("readers.subscribed")
            .WithSummary("Record a reader's consent to a newsletter; sends no mail")
            .WithDescription(
                "You must keep the proof of the consent yourself. The later choice wins, so without a `time` it "
                    + "overrules no opt-out. The response is 409 if an opt-out stands, or if the choice is recorded "
                    + "but the address is suppressed."
            )
            .ProducesProblem(409);
        api.MapPost("/subscribers/unsubscribe", (HttpRequest request, SubscriberDesk desk) =>
                HandleAsync(request, (ChoiceRequest body) => desk.ChooseAsync(body, isSubscribed: false))
            )
            .AllowDiskReserve()
            .Accepts<ChoiceRequest>(Json)
            .Audit("readers.unsubscribed")
            .WithSummary("Record a reader's opt-out of one newsletter or of all")
            .WithDescription(
                "Without a `time` it counts from now. The response is 409 if a later consent stands. Of an address "
                    + "that the site does not know it keeps only a hash, so that no later list adds it."
            )
            .ProducesProblem(409);
        api.MapPost("/subscribers/suppress", (HttpRequest request, SubscriberDesk desk) =>
                HandleAsync(request, (SuppressionRequest body) => desk.SuppressAsync(body))
            )
            .AllowDiskReserve()
            .Accepts<SuppressionRequest>(Json)
            .Audit("readers.blocked")
            .WithSummary("Stop all mail to an address")
            .WithDescription(
                "The reason `Complaint` also ends all newsletters; otherwise the reader's choices stay. Of an address "
                    + "that the site does not know it keeps only a hash, so that no later list adds it."
            );
        api.MapDelete("/subscribers/{subscriber}/suppression", async (string subscriber, SubscriberDesk desk) =>
                Respond(await desk.AllowAsync(subscriber))
            )
            .Audit("readers.unblocked")
            .WithSummary("Lift a suppression, so that the chosen newsletters are sent again")
            .WithDescription(
                "It subscribes the reader to nothing: opt-outs stay, including the one that came with a complaint."
            );
        api.MapDelete("/subscribers/{subscriber}", EraseAsync)
            .Audit("readers.erased")
            .WithSummary("Erase a subscriber who has no account")
            .WithDescription(
                "This cannot be undone. A reader who has an account gets 409; erase both with `DELETE "
                    + "/api/members/{id}`."
            )
            .ProducesProblem(409);
    }

    private static async Task<IResult> ExportAsync(string subscriber, SubscriberDesk desk, Preferences preferences)
    {
        var found = await desk.FindAsync(subscriber);
        return found.Ok ? Results.Json(await preferences.DescribeAsync(found.Value)) : found.Problem.ToHttpResult();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> EraseAsync(
        string subscriber,
        SubscriberDesk desk
    ) => await desk.EraseAsync(subscriber) is { } problem ? problem.ToHttpResult() : TypedResults.NoContent();
}
