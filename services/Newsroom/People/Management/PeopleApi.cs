using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Mail.Sending;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.People.Management;

/// <summary>The endpoints of <c>/api/people</c>, for keys with the scope operate.</summary>
internal static class PeopleApi
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        var api = routes.MapGroup("/api/people").ExcludeFromDescription();
        api.MapGet("", ListAsync);
        api.MapPost("/first-link", async (LinkIssuer issuer) => (await issuer.IssueFirstAsync()).ToResult())
            .AllowDiskReserve();
        api.MapPost("/recovery-link", async (PersonRequest request, LinkIssuer issuer) =>
                (await issuer.IssueRecoveryAsync(Person.DeriveId(request.Email ?? ""))).ToResult()
            )
            .AllowDiskReserve();
        api.MapPost("/invitations", InviteAsync);
        api.MapPost("/invitations/{id}/revoke", async (string id, LinkIssuer issuer) =>
                (await issuer.RevokeInvitationAsync(id))?.ToResult() ?? Results.NoContent()
            )
            .AllowDiskReserve();
        api.MapPut("/{id}/role", async (string id, PersonRequest request, PeopleAdministration people) =>
            Summarize(await people.GrantAsync(id, request.Role, request.Sections))
        );
        api.MapPost("/{id}/disable", async (string id, PeopleAdministration people) =>
                Summarize(await people.SetDisabledAsync(id, true))
            )
            .AllowDiskReserve();
        api.MapPost("/{id}/enable", async (string id, PeopleAdministration people) =>
            Summarize(await people.SetDisabledAsync(id, false))
        );
        api.MapGet("/{id}/data", async (string id, StaffData data) => (await data.ExportAsync(id)).ToResult());
        api.MapDelete("/{id}", async (string id, StaffData data) =>
            (await data.EraseAsync(id))?.ToResult() ?? Results.NoContent()
        );
        api.MapPost("/{id}/sign-out", async (string id, PeopleAdministration people) =>
                Summarize(await people.SignOutAsync(id, null))
            )
            .AllowDiskReserve();
    }

    private static async Task<PeopleList> ListAsync(DocumentCollection<Person> people, OneTimeLinks links) =>
        new(
            (await people.ScanAsync(default)).OrderBy(person => person.Email).Select(PersonSummary.From),
            (await links.ListInvitationsAsync()).Select(link => new InvitationSummary(
                link.Id,
                link.Email!,
                link.Grant.Role.ToString().ToLowerInvariant(),
                link.Grant.Sections?.Split(' '),
                link.Expires
            ))
        );

    // Mailing is opt-in, because a program that passes the link on by itself would cause a second mail.
    private static async Task<IResult> InviteAsync(
        InvitationRequest request,
        LinkIssuer issuer,
        DirectMailer mailer,
        Actor actor
    )
    {
        var email = request.Email?.Trim() ?? "";
        var issued = await issuer.InviteAsync(email, request.Role, request.Sections);
        if (issued.Value is not { } link)
            return issued.ToResult();
        var attempt = request.SendMail is true ? await mailer.SendInvitationAsync(email, actor.Name, link) : null;
        var status = attempt?.Status.ToString().ToLowerInvariant() ?? "none";
        return Results.Ok(new InvitationResponse(link.Url, link.Expires, status, attempt?.Result.Reason));
    }

    private static IResult Summarize(Result<Person> result) =>
        result.Then<PersonSummary>(person => PersonSummary.From(person)).ToResult();

    internal sealed record PeopleList(IEnumerable<PersonSummary> People, IEnumerable<InvitationSummary> Invitations);

    internal sealed record InvitationSummary(
        string Id,
        string Email,
        string Role,
        string[]? Sections,
        DateTimeOffset Expires
    );

    // A misspelt "sections" would otherwise give every section.
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    internal sealed record PersonRequest(string? Email, string? Role, string?[]? Sections);

    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    internal sealed record InvitationRequest(string? Email, string? Role, string?[]? Sections, bool? SendMail);

    internal sealed record InvitationResponse(string Url, DateTimeOffset Expires, string Mail, string? MailError);
}
