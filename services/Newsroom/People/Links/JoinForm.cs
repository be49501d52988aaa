using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.SignIn;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.Links;

/// <summary>The form behind a one-time link. It ends with the person signed in.</summary>
internal sealed class JoinForm(
    OneTimeLinks links,
    RemovedKeys removedKeys,
    PeopleDirectory directory,
    DocumentCollection<Person> people,
    UserManager<Person> users,
    PersonFields fields,
    SignInThrottle throttle,
    SignInOutcomes outcomes,
    FirstSettings settings,
    TwoStepEnrolment enrolment,
    AuditLog audit,
    UiText text
)
{
    private Problem Gone => new(text["join.gone"], StatusCodes.Status410Gone);

    public static void Map(IEndpointRouteBuilder pages)
    {
        pages.MapGet("/join", (string? token, JoinForm join) => join.ShowAsync(token ?? "")).AllowAnonymous();
        pages
            .MapPost("/join", (IFormCollection form, JoinForm join) => join.SubmitAsync(form))
            .WithPlainField("token")
            .AllowDiskReserve()
            .AllowAnonymous();
    }

    private async Task<IResult> ShowAsync(string token) =>
        await FindAsync(token) is var found && found.Ok
            ? PageResults.Render<JoinPage>(new { link = found.Value, token })
            : PageResults.Error(found.Problem!);

    private async Task<IResult> SubmitAsync(IFormCollection form)
    {
        var (token, name, password) = (form.GetText("token"), form.GetText("name"), form["password"].ToString());
        var found = await FindAsync(token);
        if (found.Value is not { } link)
            return PageResults.Error(found.Problem!);
        var (email, isRecovery) = (link.Email ?? form.GetText("email"), link.Purpose == LinkPurpose.Recovery);
        var problem = (isRecovery ? null : await CheckNewAsync(name, email)) ?? fields.CheckPassword(password);
        // Before the link is spent, so that a rejected value can be corrected.
        if (link.Purpose == LinkPurpose.FirstAdministrator)
            problem ??= await settings.SaveAsync(form, link.CreatePerson(email, name).ToActor());
        if (problem is not null)
            return PageResults.RenderForm<JoinPage>(
                new
                {
                    link,
                    token,
                    name,
                    email,
                    Typed = form,
                },
                problem
            );
        if (!await links.TryRedeemAsync(link))
            return PageResults.Error(Gone);
        var person = isRecovery ? await RecoverAsync(link.Id, password) : link.CreatePerson(email, name);
        if (
            person is not { IsDisabled: false }
            || !(isRecovery || (await users.CreateAsync(person, password)).Succeeded)
        )
            return PageResults.Error(Gone);
        await throttle.ForgiveAsync(AttemptLimit.ForPassword(person.Id), AttemptLimit.ForCode(person.Id));
        await audit.RecordAsync(
            person.ToActor(),
            isRecovery ? "person.recovered" : "person.joined",
            email,
            person.PageUrl
        );
        if (await enrolment.IsRequiredAsync())
            return enrolment.Begin(person, "/newsroom");
        await outcomes.AcceptAsync(person, "link");
        // The browser repeats the POST there, which creates a draft.
        return form.ContainsKey("write")
            ? Results.Redirect("/newsroom/drafts", preserveMethod: true)
            : Results.Redirect("/newsroom");
    }

    private async Task<Problem?> CheckNewAsync(string name, string email) =>
        fields.CheckName(name)
        ?? fields.CheckEmail(email)
        ?? (
            await users.FindByNameAsync(email) is null
                ? null
                : new(text["people.exists"], StatusCodes.Status409Conflict)
        );

    // Every other way in is removed, because somebody who took the account over may have added it.
    private Task<Person?> RecoverAsync(string id, string password)
    {
        var hash = users.PasswordHasher.HashPassword(null!, password);
        return people.EditAsync(id, person =>
            person with
            {
                PasswordHash = hash,
                SecurityStamp = Tokens.Create(),
                AuthenticatorKey = null,
                RecoveryCodeHashes = [],
                Passkeys = [],
                OidcSubject = null,
                DeviceHashes = [],
            }
        );
    }

    private async Task<Result<OneTimeLink>> FindAsync(string token)
    {
        if (await FindStoredAsync(token) is not { } link)
            return Gone;
        return await removedKeys.ContainsAsync(link.IssuerId) ? Gone : link;
    }

    private async Task<OneTimeLink?> FindStoredAsync(string token) =>
        await links.FindAsync(token) is { } link
        && (link.Purpose != LinkPurpose.FirstAdministrator || !await directory.HasAdministratorAsync())
        && (
            link.StampHash is null
            || link.StampHash == Tokens.Hash((await people.FindAsync(link.Id, default))?.SecurityStamp ?? "")
        )
            ? link
            : null;
}
