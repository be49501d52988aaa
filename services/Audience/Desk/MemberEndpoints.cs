using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Clients.Audience;
using Broadsheet.Site.Members;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Audience.Desk;

/// <summary>
/// The endpoints for the gateway and <see cref="MemberClient"/>. Only the site's services reach them.
/// </summary>
internal static class MemberEndpoints
{
    public static void MapMemberDesk(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost(AccessQuery.Path, (AccessQuery query, MemberDesk desk) => desk.FindAccessAsync(query))
            .ExcludeFromDescription();
        var group = routes.MapGroup(MemberClient.Root).ExcludeFromDescription();
        group.MapGet("", (MemberStatistics figures, CancellationToken cancellation) =>
            figures.ReadOverviewAsync(cancellation)
        );
        group.MapPost("", ([FromBody] string email, MemberDesk desk) => NewsroomApi.RespondAsync(desk.AddAsync(email)));
        group.MapPost("/search", ([FromBody] string text, MemberDirectory members) => members.SearchAsync(text));
        group.MapPost("/list", (MemberQuery query, MemberDirectory members) =>
            NewsroomApi.RespondAsync(members.ListAsync(query))
        );
        group.MapGet("/csv", (MemberExport export, CancellationToken cancellation) => export.Respond(cancellation));
        group.MapGroup("/attention").MapAttention();
        group.MapPost("/{id}/address", (string id, [FromBody] string email, MemberDesk desk) =>
            NewsroomApi.RespondAsync(desk.MoveAsync(id, email))
        );
        group.MapPost("/import", (MemberImportOrder order, MemberImporter importer) =>
            NewsroomApi.RespondAsync(importer.ImportAsync(order))
        );
        group.MapGet("/{id}", (string id, MemberDesk desk) => NewsroomApi.RespondAsync(desk.FindAsync(id)));
        group.MapDelete("/{id}", async (string id, MemberDesk desk) => NewsroomApi.Respond(await desk.EraseAsync(id)));
        group.MapPost("/{id}/grants", (string id, TierGrant grant, MemberDesk desk) =>
            NewsroomApi.RespondAsync(desk.GrantAsync(id, grant))
        );
        group.MapDelete("/{id}/grants", (string id, string tier, GrantOrigin origin, MemberDesk desk) =>
            NewsroomApi.RespondAsync(desk.RevokeAsync(id, tier, origin))
        );
    }

    private static void MapAttention(this RouteGroupBuilder group)
    {
        group.MapGet("", (int skip, AttentionDesk desk) => desk.ListAsync(skip));
        group.MapPost("", (Reconciler reconciler, StripeSetupCheck setup) =>
        {
            setup.Wake();
            return reconciler.RequestAsync();
        });
        group.MapPost("/link", (string customer, [FromBody] string email, AttentionDesk desk) =>
            NewsroomApi.RespondAsync(desk.LinkAsync(customer, email))
        );
        group.MapPost("/cancel", async (string customer, [FromBody] string subscription, AttentionDesk desk) =>
            NewsroomApi.Respond(await desk.CancelAsync(customer, subscription))
        );
        group.MapPost("/dismiss", async (string customer, [FromBody] string key, AttentionDesk desk) =>
            NewsroomApi.Respond(await desk.DismissAsync(customer, key))
        );
    }
}
