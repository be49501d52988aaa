using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.Links;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.Management;

/// <summary>Issues one-time links on behalf of an administrator or a key.</summary>
internal sealed class LinkIssuer(
    OneTimeLinks links,
    PeopleDirectory directory,
    UserManager<Person> users,
    PersonFields fields,
    Actor actor,
    AuditLog audit,
    UiText text
)
{
    public async Task<Result<IssuedLink>> IssueFirstAsync()
    {
        if (await directory.HasAdministratorAsync())
            return new Problem(text["people.hasAdministrator"], StatusCodes.Status409Conflict);
        var link = await links.IssueAsync(LinkPurpose.FirstAdministrator, null, new(Role.Administrator, null));
        await audit.RecordAsync(actor, "person.firstLink");
        return link;
    }

    public async Task<Result<IssuedLink>> InviteAsync(string email, string? role, IReadOnlyList<string?>? sections)
    {
        var grant = fields.CheckEmail(email) ?? fields.ReadGrant(role, sections);
        if (!grant.Ok)
            return grant.Problem;
        if (await users.FindByNameAsync(email) is not null)
            return new Problem(text["people.exists"], StatusCodes.Status409Conflict).At("email");
        var link = await links.IssueAsync(LinkPurpose.Invitation, email, grant.Value, actor.Id);
        await audit.RecordAsync(actor, $"person.invited{grant.Value.Role}", email);
        return link;
    }

    /// <summary>A link for somebody who is locked out. Nothing changes until it is used.</summary>
    public async Task<Result<IssuedLink>> IssueRecoveryAsync(string personId)
    {
        if (await users.FindByIdAsync(personId) is not { } person)
            return new Problem(text["people.unknown"], StatusCodes.Status404NotFound);
        if (person.IsDisabled)
            return new Problem(text["people.isDisabled"], StatusCodes.Status409Conflict);
        var link = await links.IssueAsync(
            LinkPurpose.Recovery,
            person.Email,
            new(person.Role, person.Sections),
            actor.Id,
            person.SecurityStamp
        );
        await audit.RecordAsync(actor, "person.recoveryLink", person.Name, person.PageUrl);
        return link;
    }

    public async Task<Problem?> RevokeInvitationAsync(string id)
    {
        if (await links.FindInvitationAsync(id) is not { } link || !await links.TryRedeemAsync(link))
            return new(text["people.noInvitation"], StatusCodes.Status404NotFound);
        await audit.RecordAsync(actor, "person.invitationRevoked", link.Email);
        return null;
    }
}
