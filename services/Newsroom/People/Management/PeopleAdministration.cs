using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Newsroom.People.Sessions;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.People.Management;

/// <summary>Changes people on behalf of an administrator or a key. One administrator always remains.</summary>
internal sealed class PeopleAdministration(
    DocumentCollection<Person> people,
    PersonFields fields,
    SessionManager sessions,
    OneTimeLinks links,
    Actor actor,
    AuditLog audit,
    UiText text,
    TimeProvider time
)
{
    public async Task<Result<Person>> FindAsync(string id) =>
        await people.FindAsync(id, default) is { } person
            ? person
            : new Problem(text["people.unknown"], StatusCodes.Status404NotFound);

    public async Task<Result<Person>> GrantAsync(string id, string? role, IReadOnlyList<string?>? sections)
    {
        var grant = fields.ReadGrant(role, sections);
        if (!grant.Ok)
            return grant.Problem;
        var changed = await ChangeAsync(id, known =>
            known with
            {
                Role = grant.Value.Role,
                Sections = grant.Value.Sections,
                SectionsSince = grant.Value.Sections == known.Sections ? known.SectionsSince : time.Now(),
            }
        );
        if (changed.Value is { } person)
        {
            var subject = person.Sections is null ? person.Name : $"{person.Name} ({person.Sections})";
            await audit.RecordAsync(actor, $"person.made{person.Role}", subject, person.PageUrl);
        }
        return changed;
    }

    public async Task<Result<Person>> SetDisabledAsync(string id, bool isDisabled)
    {
        var changed = await ChangeAsync(id, known =>
            known with
            {
                IsDisabled = isDisabled,
                DisabledAt = isDisabled ? time.Now() : known.DisabledAt,
            }
        );
        if (changed.Value is not { } person)
            return changed;
        // Neither may work again when the person is enabled.
        if (isDisabled)
            await Task.WhenAll(sessions.EndAllAsync(id), links.RevokeAsync(id));
        await audit.RecordAsync(actor, isDisabled ? "person.disabled" : "person.enabled", person.Name, person.PageUrl);
        return changed;
    }

    /// <summary>Ends one session of a person, or all of them.</summary>
    public async Task<Result<Person>> SignOutAsync(string id, string? sessionId)
    {
        var found = await FindAsync(id);
        if (found.Value is not { } person)
            return found;
        await (sessionId is null ? sessions.EndAllAsync(id) : sessions.EndAsync(id, sessionId));
        await audit.RecordAsync(actor, "person.signedOut", person.Name, person.PageUrl);
        return found;
    }

    private async Task<Result<Person>> ChangeAsync(string id, Func<Person, Person> change)
    {
        var found = await FindAsync(id);
        if (found.Value is not { } before)
            return found;
        var removesAdministrator = before.IsAdministrator && !change(before).IsAdministrator;
        var last = new Problem(text["people.lastAdministrator"], StatusCodes.Status409Conflict);
        if (removesAdministrator && !await HasOtherAdministratorAsync(id))
            return last;
        var after = await people.EditAsync(id, change);
        // Without transactions, two administrators can remove each other at once. At least one of them sees it here.
        if (!removesAdministrator)
            return after!;
        if (await HasOtherAdministratorAsync(id))
        {
            await links.RevokeIssuedByAsync(id);
            return after!;
        }
        await people.EditAsync(id, known =>
            known with
            {
                Role = Role.Administrator,
                Sections = null,
                IsDisabled = false,
            }
        );
        return last;
    }

    private async Task<bool> HasOtherAdministratorAsync(string id) =>
        (await people.ScanAsync(default)).Any(person => person.IsAdministrator && person.Id != id);
}
