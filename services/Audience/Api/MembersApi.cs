using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Members;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Members;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.HttpResults;
using static Broadsheet.Audience.Api.ApiResponse;

namespace Broadsheet.Audience.Api;

/// <summary>Lets other systems give access, such as one for print subscriptions.</summary>
internal static class MembersApi
{
    private static readonly StorePaging Pages = new(AudienceClient.PageSize, MaxLimit: 500) { AcceptsAnyLimit = true };

    private static readonly SingleLookup Lookup = new(
        "POST /api/members/search finds a member by e-mail address, and GET /api/members/{id} by id."
    );

    public static void MapMembersApi(this IEndpointRouteBuilder routes)
    {
        var api = routes
            .GetApi(SectionReach.Site)
            .RequireScope(KeyScope.Members)
            .ProducesProblem(404)
            .ProducesProblem(503);
        MapDirectory(api);
        MapMember(api);
    }

    private static void MapDirectory(RouteGroupBuilder api)
    {
        api.MapGet("/members", async (string? tier, string? status, PageQuery page, MemberDirectory members) =>
                Respond(await members.ListAsync(new(null, tier, status, page.After), page.Limit))
            )
            .Paged(Pages)
            .WithMetadata(Lookup)
            .WithSummary("List members, the newest first, by tier or by the status paying, granted or free")
            .WithDescription(
                "To find one member by e-mail address, use `POST /api/members/search`. A filter such as `email` gets "
                    + "400 here."
            )
            .WithMetadata(
                new ApiParameter("tier", "The id of a tier. Only members who hold it now are listed."),
                new ApiParameter(
                    "status",
                    "`paying` for members who have bought a tier, `granted` for those who hold one without paying, or "
                        + "`free` for those without any. By default all are listed."
                )
            )
            .ProducesProblem(400);
        api.MapGet("/members/export", (MemberExport export, CancellationToken cancellation) =>
                export.Respond(cancellation)
            )
            .Audit("members.exported")
            .WithMetadata(Lookup)
            .WithSummary("Download all members as CSV, with their tiers and Stripe customers")
            .WithDescription(
                "The file is not paged and has no filters. It contains e-mail addresses, so the audit log records each "
                    + "download."
            )
            .Produces<string>(200, "text/csv");
        api.MapPost("/members", (HttpRequest request, MemberDesk desk) =>
                HandleAsync(request, (MemberAddress body) => desk.AddAsync(body.Email ?? ""))
            )
            .Accepts<MemberAddress>("application/json")
            .WithSummary("Find or create the account of an e-mail address; sends no mail")
            .WithDescription(
                "Store the member's `id`, which stays when the reader changes the address. A site without accounts "
                    + "responds with 409."
            )
            .ProducesProblem(400);
        api.MapPost("/members/search", (HttpRequest request, PageQuery page, MemberDirectory members) =>
                HandleAsync(request, (MemberAddress body) => SearchAsync(body.Email ?? "", page, members))
            )
            .Paged(Pages with { HasNextField = false })
            .WithMetadata(new SingleLookup("Send the address in the body, as the field email."))
            .ChangesNothing()
            .AllowDiskReserve()
            .Accepts<MemberAddress>("application/json")
            .WithSummary("List the members whose e-mail address contains a text, the newest first")
            .WithDescription(
                "It changes nothing, and ignores case. The text travels in the body, so that no log has it; send the "
                    + "same body for each further page. Compare `email` before you act, because a longer address can "
                    + "contain the text too."
            )
            .ProducesProblem(400);
    }

    private static void MapMember(RouteGroupBuilder api)
    {
        api.MapGet("/members/{id}", async (string id, MemberDesk desk) => Respond(await desk.FindAsync(id)))
            .WithSummary("Read a member with the current grants and subscriptions")
            .WithDescription("If a restore has merged two accounts of one address, both ids lead to the merged one.");
        api.MapDelete("/members/{id}", EraseAsync)
            .Audit("members.erased")
            .WithSummary("Cancel a member's subscriptions at Stripe, and erase the member")
            .WithDescription(
                "The subscriptions end without a refund, and the newsletter data is erased too. The customer and the "
                    + "invoices stay at Stripe. If Stripe fails, the response is 502 and nothing is erased."
            )
            .ProducesProblem(409)
            .ProducesProblem(502);
        api.MapPut("/members/{id}/grants/{tier}", (string id, string tier, HttpRequest request, MemberDesk desk) =>
                HandleAsync(request, (GrantTerms body) => desk.GrantAsync(id, new(tier, body.End, GrantOrigin.Api)))
            )
            .Accepts<GrantTerms>("application/json")
            .Audit("members.granted")
            .WithSummary("Give a member a tier, or change the end of that grant")
            .WithDescription(
                "Send `{}` for a grant without an end. An `end` that has passed or an unknown field gets 400, and an "
                    + "unknown tier 404."
            )
            .ProducesProblem(400);
        api.MapDelete("/members/{id}/grants/{tier}", async (string id, string tier, MemberDesk desk) =>
                Respond(await desk.RevokeAsync(id, tier, GrantOrigin.Api))
            )
            .Audit("members.revoked")
            .WithSummary("Revoke a grant that the API has given")
            .WithDescription(
                "Subscriptions and grants of other origins stay. The response is 404 if the API has not given the "
                    + "member this tier."
            );
    }

    private static async Task<Result<List<MemberReport>>> SearchAsync(
        string text,
        PageQuery page,
        MemberDirectory members
    )
    {
        var found = await members.ListAsync(new(text, After: page.After), page.Limit);
        if (!found.Ok)
            return found.Problem;
        page.LinkTo(found.Value.Next);
        return found.Value.Members.ToList();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> EraseAsync(string id, MemberDesk desk) =>
        await desk.EraseAsync(id) is { } problem ? problem.ToHttpResult() : TypedResults.NoContent();
}
