using Broadsheet.Contracts;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.Sessions;
using Broadsheet.Newsroom.People.SignIn;
using Broadsheet.Stores.Sessions;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.Account;

/// <summary>Asks for the password again, so that an unattended browser is not enough to take an account over.</summary>
internal sealed class PasswordConfirmation(
    UserManager<Person> users,
    SignInThrottle throttle,
    AuditLog audit,
    HttpContext context,
    UiText text
)
{
    /// <summary>Returns null if it is the password of the person who is signed in.</summary>
    public async Task<Problem?> CheckAsync(string password)
    {
        var person = context.Features.Get<Person>()!;
        var limit = AttemptLimit.ForSession(context.Features.Get<Session>()!.Id);
        if (await throttle.BeginAsync(limit) is { } wait)
            return wait;
        if (!await users.CheckPasswordAsync(person, password))
        {
            await audit.RecordAsync(person.ToActor(), "account.passwordRejected");
            return new Problem(text["account.wrongPassword"]).At("current");
        }
        await throttle.ForgiveAsync(limit);
        return null;
    }
}
