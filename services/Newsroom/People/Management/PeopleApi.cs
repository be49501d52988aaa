using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Mail.Sending;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.People.Management;

/// <summary>The endpoints of <c>/api/people</c>, for keys with the scope operate.</summary>
internal static class PeopleApi
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        var api = routes.MapApiGroup("/api/people");
        api.MapGet("", ListAsync)
            .Paged(new HostPaging("people"))
            .WithMetadata(new SingleLookup("Read the list, and compare the field email."))
            .WithSummary("List the people of the newsroom and the open invitations")
            .WithDescription(
                "People are sorted by e-mail address, and disabled ones are included. Each page has all invitations."
            );
        MapLinks(api);
        MapPerson(api.MapGroup("/{id}").ProducesProblem(404));
    }

    private static void MapLinks(RouteGroupBuilder api)
    {
        api.MapPost("/first-link", async (LinkIssuer issuer) => (await issuer.IssueFirstAsync()).ToResult())
            .AllowDiskReserve()
            .ReturnsSecret()
            .WithSummary("Create the link for the first administrator")
            .WithDescription(
                "The link works once, for a day. The response is 409 if the site has an administrator. A repetition "
                    + "with the same `Idempotency-Key` gets 409 instead of the link."
            )
            .Produces<IssuedLink>()
            .ProducesProblem(409);
        api.MapPost("/recovery-link", (HttpContext context, LinkIssuer issuer) =>
                JsonBody.HandleAsync<PersonRequest>(context.Request, sent => RecoverAsync(sent, context, issuer))
            )
            .AcceptsJson<PersonRequest>()
            .AllowDiskReserve()
            .ReturnsSecret()
            .WithSummary("Create a link with which a person sets a new password")
            .WithDescription(
                "Name the person in `email`. The link works once, for a day, and nothing changes until it is used. A "
                    + "disabled person gets 409. So does a repetition with the same `Idempotency-Key`, instead of the "
                    + "link."
            )
            .Produces<IssuedLink>()
            .ProducesProblem(404);
        api.MapPost("/invitations", (HttpRequest request, LinkIssuer issuer, DirectMailer mailer, Actor actor) =>
                JsonBody.HandleAsync<InvitationRequest>(request, sent => InviteAsync(sent, issuer, mailer, actor))
            )
            .AcceptsJson<InvitationRequest>()
            .RunsAtMostOnce()
            .ReturnsSecret()
            .WithSummary("Invite a person")
            .WithDescription(
                "The link works once, for seven days, and is mailed only with `sendMail`. The invitation is created "
                    + "whatever happens to the mail. An address that has an account gets 409. So does a repetition "
                    + "with the same `Idempotency-Key`, even after an interrupted attempt."
            )
            .Produces<InvitationResponse>()
            .ProducesProblem(409);
        api.MapPost("/invitations/{id}/revoke", async (string id, LinkIssuer issuer) =>
                (await issuer.RevokeInvitationAsync(id))?.ToResult() ?? Results.NoContent()
            )
            .AllowDiskReserve()
            .WithSummary("Revoke an invitation")
            .WithDescription("Its link stops working. An invitation that is no longer open gets 404.")
            .Produces(204)
            .ProducesProblem(404);
    }

    private static void MapPerson(RouteGroupBuilder one)
    {
        one.MapPut("/role", (string id, HttpContext context, PeopleAdministration people) =>
                JsonBody.HandleAsync<PersonRequest>(context.Request, sent => GrantAsync(id, sent, context, people))
            )
            .AcceptsJson<PersonRequest>()
            .WithSummary("Set a person's role and sections")
            .WithDescription(
                "It replaces both, so without `sections` the person reaches all. The last administrator cannot get "
                    + "another role: the response is 409."
            )
            .Produces<PersonSummary>()
            .ProducesProblem(409);
        one.MapPost("/disable", async (string id, PeopleAdministration people) =>
                Summarize(await people.SetDisabledAsync(id, true))
            )
            .AllowDiskReserve()
            .WithSummary("Disable a person and end their sign-ins")
            .WithDescription(
                "Their open one-time links end too, and their work stays. The last administrator cannot be disabled: "
                    + "the response is 409."
            )
            .Produces<PersonSummary>();
        one.MapPost("/enable", async (string id, PeopleAdministration people) =>
                Summarize(await people.SetDisabledAsync(id, false))
            )
            .WithSummary("Enable a person")
            .WithDescription(
                "They can sign in again with their earlier role. The sessions and links that disabling ended do not "
                    + "come back."
            )
            .Produces<PersonSummary>();
        one.MapGet("/data", async (string id, StaffData data) => (await data.ExportAsync(id)).ToResult())
            .WithSummary("Export a person's data")
            .WithDescription(
                "The records are grouped by collection, and the audit log records the export. The response is 503 if a "
                    + "service with a part of the data is down."
            )
            .Produces<Dictionary<string, List<object>>>()
            .ProducesProblem(503);
        one.MapDelete("", async (string id, StaffData data) =>
                (await data.EraseAsync(id))?.ToResult() ?? Results.NoContent()
            )
            .WithSummary("Erase a disabled person")
            .WithDescription("This cannot be undone. A person who is not disabled gets 409.")
            .Produces(204)
            .ProducesProblem(409);
        one.MapPost("/sign-out", async (string id, PeopleAdministration people) =>
                Summarize(await people.SignOutAsync(id, null))
            )
            .AllowDiskReserve()
            .WithSummary("End all sign-ins of a person")
            .WithDescription("The person can sign in again at once. To prevent that, disable them.")
            .Produces<PersonSummary>();
    }

    private static async Task<IResult> RecoverAsync(PersonRequest request, HttpContext context, LinkIssuer issuer)
    {
        if (
            (NoteUnused(context, "role", request.Role) ?? NoteUnused(context, "sections", request.Sections)) is
            { } unused
        )
            return unused.ToResult();
        return (await issuer.IssueRecoveryAsync(Person.DeriveId(request.Email ?? ""))).ToResult();
    }

    private static async Task<IResult> GrantAsync(
        string id,
        PersonRequest request,
        HttpContext context,
        PeopleAdministration people
    )
    {
        if (NoteUnused(context, "email", request.Email) is { } unused)
            return unused.ToResult();
        return Summarize(await people.GrantAsync(id, request.Role, request.Sections));
    }

    private static Problem? NoteUnused(HttpContext context, string name, object? value) =>
        value is null ? null : UnknownFields.NoteSkipped(context, [name]);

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

    /// <summary>The staff of the newsroom.</summary>
    /// <param name="People">Everybody with an account, disabled ones included, by e-mail address.</param>
    /// <param name="Invitations">The open invitations. Each page of the list has all of them.</param>
    internal sealed record PeopleList(IEnumerable<PersonSummary> People, IEnumerable<InvitationSummary> Invitations);

    /// <summary>An invitation that has not been used yet.</summary>
    /// <param name="Id">Names it in <c>/api/people/invitations/{id}/revoke</c>.</param>
    /// <param name="Email">The address with which the person will sign in.</param>
    /// <param name="Role"><c>writer</c>, <c>editor</c> or <c>administrator</c>.</param>
    /// <param name="Sections">Paths of the sections to which the person will be limited; absent for all.</param>
    /// <param name="Expires">Time from which its link no longer works.</param>
    internal sealed record InvitationSummary(
        string Id,
        string Email,
        string Role,
        string[]? Sections,
        DateTimeOffset Expires
    );

    /// <summary>The person for a recovery link, or a person's new rights.</summary>
    /// <param name="Email">For a recovery link: the address with which the person signs in.</param>
    /// <param name="Role">For new rights: <c>writer</c>, <c>editor</c> or <c>administrator</c>.</param>
    /// <param name="Sections">For new rights: the sections to which the person is limited; by default all.</param>
    /// <remarks>Unknown fields are rejected, because a misspelt "sections" would give every section.</remarks>
    internal sealed record PersonRequest(string? Email, string? Role, string?[]? Sections);

    /// <summary>The person to invite, and the rights that they get.</summary>
    /// <param name="Email">The address with which the person will sign in.</param>
    /// <param name="Role"><c>writer</c>, <c>editor</c> or <c>administrator</c>.</param>
    /// <param name="Sections">
    /// The sections to which the person is limited, with their subsections; by default all.
    /// </param>
    /// <param name="SendMail">Whether the site mails the link. By default you pass it on yourself.</param>
    internal sealed record InvitationRequest(string? Email, string? Role, string?[]? Sections, bool? SendMail);

    /// <summary>A new invitation.</summary>
    /// <param name="Url">The link with which the person joins. It works once, and is not shown again.</param>
    /// <param name="Expires">Time from which the link no longer works.</param>
    /// <param name="Mail">
    /// <c>sent</c>, <c>saved</c> to a file by a site without a relay, <c>failed</c> or <c>unknown</c>. It is
    /// <c>none</c> without <c>sendMail</c>.
    /// </param>
    /// <param name="MailError">The reason why the mail was not sent; absent if there is none.</param>
    internal sealed record InvitationResponse(string Url, DateTimeOffset Expires, string Mail, string? MailError);
}
