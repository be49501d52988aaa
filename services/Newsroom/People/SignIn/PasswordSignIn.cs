using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.Sessions;
using Broadsheet.Stores.Sessions;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.SignIn;

/// <summary>Signs in by password, and by a code where the person has turned that on. Signs out.</summary>
internal sealed class PasswordSignIn(
    UserManager<Person> users,
    SignInThrottle throttle,
    SecondFactor secondFactor,
    TwoStepEnrolment enrolment,
    StepTickets tickets,
    SignInOutcomes outcomes,
    HttpContext context,
    UiText text
)
{
    private const string TicketPurpose = "password accepted";

    public static void Map(IEndpointRouteBuilder pages)
    {
        var open = pages.MapGroup("").AllowAnonymous();
        open.MapGet("/sign-in", (string? @return, string? done) =>
            PageResults.Render<SignInPage>(new { @return, done })
        );
        open.MapPost("/sign-in", (IFormCollection form, PasswordSignIn signIn) => signIn.CheckPasswordAsync(form))
            .AllowDiskReserve();
        open.MapPost("/sign-in/code", (IFormCollection form, PasswordSignIn signIn) => signIn.CheckCodeAsync(form))
            .AllowDiskReserve();
        open.MapPost("/sign-out", SignOutAsync).AllowDiskReserve();
    }

    private static async Task<IResult> SignOutAsync(HttpContext context, SessionManager sessions, AuditLog audit)
    {
        if (context.Features.Get<Session>() is { } session)
        {
            await sessions.EndAsync(session.PersonId, session.Id);
            await audit.RecordAsync(context.Features.Get<Person>()!.ToActor(), "signIn.signedOut");
        }
        sessions.DeleteCookie();
        ResultCookie.Delete(context);
        return Results.Redirect("/newsroom/sign-in");
    }

    private async Task<IResult> CheckPasswordAsync(IFormCollection form)
    {
        var (email, @return) = (form.GetText("email"), form.GetText("return"));
        var id = Person.DeriveId(email);
        var person = await users.FindByIdAsync(id);
        // A browser that the person has used has a counter of its own, so strangers cannot lock the person out.
        AttemptLimit[] limits = outcomes.FindDevice(person) is { } device
            ? [AttemptLimit.ForDevice(id, device)]
            : [AttemptLimit.ForAddress(context.Connection.RemoteIpAddress), AttemptLimit.ForPassword(id)];
        if (await throttle.BeginAsync(limits) is { } wait)
        {
            SignInOutcomes.Count("password", "throttled");
            return Reject(wait);
        }
        if (!await IsPasswordAsync(person, form["password"].ToString()))
        {
            await outcomes.RejectAsync(person, "password");
            return Reject(new(text["signIn.wrong"]));
        }
        await throttle.ForgiveAsync(limits);
        if (person!.AuthenticatorKey is not null)
        {
            var ticket = tickets.Create(TicketPurpose, $"{person.Id} {person.SecurityStamp}");
            return PageResults.Render<CodePage>(new { ticket, @return });
        }
        if (await enrolment.IsRequiredAsync())
            return enrolment.Begin(person, @return);
        await outcomes.AcceptAsync(person, "password");
        return Results.Redirect(ReturnUrl.Sanitize(@return));

        IResult Reject(Problem problem) => PageResults.RenderForm<SignInPage>(new { email, @return }, problem);
    }

    private async Task<bool> IsPasswordAsync(Person? person, string password)
    {
        if (person is { IsDisabled: false, PasswordHash: not null })
            return await users.CheckPasswordAsync(person, password);
        // The same work, so that the time does not tell who has an account.
        users.PasswordHasher.HashPassword(person!, password);
        return false;
    }

    private async Task<IResult> CheckCodeAsync(IFormCollection form)
    {
        var (ticket, @return) = (form.GetText("ticket"), form.GetText("return"));
        if (
            tickets.Read(TicketPurpose, ticket)?.Split(' ') is not [var id, var stamp]
            || await users.FindByIdAsync(id) is not { IsDisabled: false } person
            || person.SecurityStamp != stamp
        )
            return PageResults.Render<SignInPage>(new { @return, Error = text["signIn.expired"] }, 400);
        var limit = AttemptLimit.ForCode(id);
        if (await throttle.BeginAsync(limit) is { } wait)
        {
            SignInOutcomes.Count("code", "throttled");
            return Reject(wait);
        }
        if (!await secondFactor.VerifyAsync(person, form.GetText("code")))
        {
            await outcomes.RejectAsync(person, "code");
            return Reject(new Problem(text["signIn.wrongCode"]).At("code"));
        }
        await throttle.ForgiveAsync(limit);
        await outcomes.AcceptAsync(person, "code");
        return Results.Redirect(ReturnUrl.Sanitize(@return));

        IResult Reject(Problem problem) => PageResults.RenderForm<CodePage>(new { ticket, @return }, problem);
    }
}
