using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Newsroom.People.SignIn;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.PasswordReset;

/// <summary>The form "Forgot your password?", and the form behind the link that it mails.</summary>
internal sealed class PasswordResetForms(
    PasswordResetLinks links,
    StaffOutbox outbox,
    SignInThrottle throttle,
    PersonFields fields,
    IPasswordHasher<Person> hasher,
    AuditLog audit,
    HttpContext context,
    UiText text
)
{
    public static void Map(IEndpointRouteBuilder pages)
    {
        var open = pages.MapGroup("").AllowAnonymous();
        open.MapGet("/forgot-password", (string? done) => PageResults.Render<ForgotPasswordPage>(new { done }));
        open.MapPost("/forgot-password", (IFormCollection form, PasswordResetForms forms) => forms.RequestAsync(form))
            .AllowDiskReserve();
        open.MapGet("/reset-password", (string? token, PasswordResetForms forms) => forms.ShowAsync(token ?? ""));
        open.MapPost("/reset-password", (IFormCollection form, PasswordResetForms forms) => forms.ResetAsync(form))
            .WithPlainField("token")
            .AllowDiskReserve();
    }

    // It never looks the person up, so neither the response nor its time can tell who has an account.
    private async Task<IResult> RequestAsync(IFormCollection form)
    {
        var email = form.GetText("email");
        var id = Person.DeriveId(email);
        if ((fields.CheckEmail(email) ?? await CountRequestAsync(id)) is { } problem)
            return PageResults.RenderForm<ForgotPasswordPage>(new { email }, problem);
        await outbox.AddAsync(StaffMail.Create(StaffMailKind.PasswordReset, id));
        return Results.Redirect("/newsroom/forgot-password?done=requested");
    }

    private async Task<Problem?> CountRequestAsync(string personId)
    {
        var client = AttemptLimit.ForResetsFrom(context.Connection.RemoteIpAddress);
        return await throttle.BeginAsync(client, AttemptLimit.ForResetsOf(personId)) is { } wait
            ? new(text["reset.wait"], wait.Status)
            : null;
    }

    private async Task<IResult> ShowAsync(string token) =>
        await links.FindPersonAsync(token) is { } person
            ? PageResults.Render<ResetPasswordPage>(new { token, person.Email })
            : RejectLink();

    // It starts no session, so that signing in still asks for the second factor.
    private async Task<IResult> ResetAsync(IFormCollection form)
    {
        var (token, password) = (form.GetText("token"), form["password"].ToString());
        if (await links.FindPersonAsync(token) is not { } person)
            return RejectLink();
        if (fields.CheckPassword(password) is { } problem)
            return PageResults.RenderForm<ResetPasswordPage>(new { token, person.Email }, problem);
        if (!await links.TryRedeemAsync(token, hasher.HashPassword(person, password)))
            return RejectLink();
        await throttle.ForgiveAsync(AttemptLimit.ForPassword(person.Id));
        var client = context.Connection.RemoteIpAddress?.ToString();
        await audit.RecordAsync(person.ToActor(), "account.passwordReset", client);
        return Results.Redirect("/newsroom/sign-in?done=passwordReset");
    }

    private IResult RejectLink() =>
        PageResults.Render<ForgotPasswordPage>(new { Error = text["reset.gone"] }, StatusCodes.Status410Gone);
}
