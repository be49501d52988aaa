using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.Sessions;
using Broadsheet.Newsroom.People.SignIn;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.Account;

/// <summary>The forms with which people change their own account.</summary>
internal sealed class AccountForms(
    DocumentCollection<Person> people,
    UserManager<Person> users,
    PersonFields fields,
    PasswordConfirmation confirmation,
    SecondFactor secondFactor,
    TwoStepEnrolment enrolment,
    StepTickets tickets,
    SessionManager sessions,
    SignInOutcomes outcomes,
    AuditLog audit,
    HttpContext context,
    UiText text
)
{
    private Person Person => context.Features.Get<Person>()!;

    private string TotpPurpose => $"new authenticator {Person.Id} {Person.SecurityStamp}";

    public static void Map(IEndpointRouteBuilder pages)
    {
        var own = pages.MapGroup("/account").Require(Permissions.Read);
        own.MapGet("", (string? done) => PageResults.Render<AccountPage>(new { done }));
        own.MapPost("", (IFormCollection form, AccountForms account) => account.SaveProfileAsync(form));
        own.MapPost("/mail", (IFormCollection form, AccountForms account) => account.SaveMailChoiceAsync(form));
        own.MapPost("/password", (IFormCollection form, AccountForms account) => account.ChangePasswordAsync(form))
            .AllowDiskReserve();
        own.MapPost("/totp/begin", (IFormCollection form, AccountForms account) => account.BeginTotpAsync(form));
        own.MapPost("/totp", (IFormCollection form, AccountForms account) => account.EnableTotpAsync(form));
        own.MapPost("/totp/off", (IFormCollection form, AccountForms account) => account.DisableTotpAsync(form));
        own.MapPost("/passkeys/remove", (IFormCollection form, AccountForms account) =>
                account.RemovePasskeyAsync(form)
            )
            .AllowDiskReserve();
        own.MapPost("/sessions/end", (IFormCollection form, AccountForms account) => account.EndSessionAsync(form))
            .AllowDiskReserve();
    }

    private static IResult Reject(Problem problem, string? name = null) =>
        PageResults.RenderForm<AccountPage>(new { name }, problem);

    private async Task<IResult> SaveProfileAsync(IFormCollection form)
    {
        var name = form.GetText("name");
        if (fields.CheckName(name) is { } problem)
            return Reject(problem, name);
        var language = text.Languages.FirstOrDefault(form.GetText("language").Equals);
        await people.EditAsync(Person.Id, person => person with { Name = name, Language = language });
        return await FinishAsync("saved", name);
    }

    private async Task<IResult> SaveMailChoiceAsync(IFormCollection form)
    {
        await people.EditAsync(Person.Id, person =>
            person with
            {
                IsReviewMailOff = !form.ContainsKey("reviews"),
                IsReturnMailOff = !form.ContainsKey("returns"),
                IsPlanningMailOff = !form.ContainsKey("planning"),
            }
        );
        return await FinishAsync("mailChosen");
    }

    private async Task<IResult> ChangePasswordAsync(IFormCollection form)
    {
        var password = form["password"].ToString();
        if ((fields.CheckPassword(password) ?? await ConfirmAsync(form)) is { } problem)
            return Reject(problem);
        Person.DeviceHashes = [];
        // The new security stamp ends every session, so this browser gets another.
        if (!(await users.ChangePasswordAsync(Person, form["current"].ToString(), password)).Succeeded)
            return RejectConflict();
        await outcomes.StartSessionAsync(Person);
        return await FinishAsync("passwordChanged");
    }

    private async Task<IResult> BeginTotpAsync(IFormCollection form)
    {
        if (await ConfirmAsync(form) is { } problem)
            return Reject(problem);
        var secret = users.GenerateNewAuthenticatorKey();
        return PageResults.Render<TotpPage>(new { secret, Ticket = tickets.Create(TotpPurpose, secret) });
    }

    // The key is stored only when a code proves that the app has it.
    private async Task<IResult> EnableTotpAsync(IFormCollection form)
    {
        var ticket = form.GetText("ticket");
        if (tickets.Read(TotpPurpose, ticket) is not { } secret)
            return Reject(new(text["signIn.expired"]));
        var changed = Person with { AuthenticatorKey = secret, RecoveryCodeHashes = [] };
        if (!await secondFactor.VerifyAsync(changed, form.GetText("code")))
            return PageResults.Render<TotpPage>(
                new
                {
                    secret,
                    ticket,
                    Error = text["signIn.wrongCode"],
                },
                400
            );
        if (
            await users.GenerateNewTwoFactorRecoveryCodesAsync(changed, SecondFactor.RecoveryCodeCount) is not { } codes
        )
            return RejectConflict();
        await audit.RecordAsync(Person.ToActor(), "account.totpOn");
        return PageResults.Render<RecoveryCodesPage>(new { codes });
    }

    private async Task<IResult> DisableTotpAsync(IFormCollection form)
    {
        if (await enrolment.IsRequiredAsync())
            return Reject(new(text["twoStep.required"], StatusCodes.Status409Conflict));
        if (await ConfirmAsync(form) is { } problem)
            return Reject(problem);
        await people.EditAsync(Person.Id, person => person with { AuthenticatorKey = null, RecoveryCodeHashes = [] });
        return await FinishAsync("totpOff");
    }

    private async Task<IResult> RemovePasskeyAsync(IFormCollection form) =>
        Person.Passkeys.FirstOrDefault(passkey => passkey.CredentialId == form.GetText("id")) is { } found
        && (await users.RemovePasskeyAsync(Person, found.ToInfo().CredentialId)).Succeeded
            ? await FinishAsync("passkeyRemoved", found.Name)
            : RejectConflict();

    private async Task<IResult> EndSessionAsync(IFormCollection form)
    {
        if ((await sessions.ListAsync(Person)).FirstOrDefault(own => own.Id == form.GetText("id")) is not { } session)
            return RejectConflict();
        await sessions.EndAsync(Person.Id, session.Id);
        return await FinishAsync("sessionEnded", session.DescribeDevice());
    }

    private Task<Problem?> ConfirmAsync(IFormCollection form) => confirmation.CheckAsync(form["current"].ToString());

    private IResult RejectConflict() => Reject(new(text["account.conflict"], StatusCodes.Status409Conflict));

    private async Task<IResult> FinishAsync(string act, string? subject = null)
    {
        await audit.RecordAsync(Person.ToActor(), "account." + act, subject);
        return Results.Redirect("/newsroom/account?done=" + act);
    }
}
