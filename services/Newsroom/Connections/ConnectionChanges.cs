using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Newsroom.Mail.Sending;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Account;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Newsroom.Connections;

/// <summary>Confirms, audits and announces a change of where mail or money goes.</summary>
internal sealed class ConnectionChanges(
    HttpContext context,
    PasswordConfirmation password,
    Actor actor,
    AuditLog audit,
    DocumentCollection<Person> people,
    StaffOutbox outbox,
    StaffMailComposer composer,
    UiText text,
    TimeProvider time
)
{
    private const string Topic = "connection";

    private static readonly TimeSpan FreshSignIn = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan SendLimit = TimeSpan.FromSeconds(5);

    /// <summary>Whether a connection must work before it is saved. An owner can skip that on purpose.</summary>
    public static bool IsTested(IFormCollection form) => !form.ContainsKey("untested");

    /// <summary>Returns to a connection's page, which says what the form has done.</summary>
    public static IResult Finish(IFormCollection form, string url, string saved)
    {
        var done = IsTested(form) ? saved : "untested";
        return Results.Redirect($"{url}?done={(form.ContainsKey("remove") ? "disconnected" : done)}");
    }

    /// <summary>Returns null if the person has just proved who they are.</summary>
    public async Task<Problem?> ConfirmAsync(IFormCollection form)
    {
        if (context.Features.Get<Person>()!.PasswordHash is not null)
            return await password.CheckAsync(form["current"].ToString());
        var age = time.GetUtcNow() - context.Features.Get<Session>()!.Started;
        return age.Duration() < FreshSignIn ? null : new(text["connection.signInAgain"]);
    }

    /// <param name="action">The act in the audit log.</param>
    /// <param name="subject">The new state, without a secret.</param>
    /// <param name="path">The page of the connection.</param>
    /// <param name="formerRelay">It is tried first, because the owner of a new relay could drop the notice.</param>
    public async Task AnnounceAsync(string action, string? subject, string path, MailConnection? formerRelay = null)
    {
        await audit.RecordAsync(actor, action, subject, path);
        using var limit = new CancellationTokenSource(SendLimit, time);
        foreach (
            var person in (await people.ScanAsync(default)).Where(person =>
                person is { IsAdministrator: true, IsDisabled: false }
            )
        )
        {
            var notice = composer.ComposeNotice(person, Topic, actor.Name, null, path, isMandatory: true);
            if (
                formerRelay is not null
                && await formerRelay.SendAsync(notice, limit.Token) is { Outcome: MailOutcome.Accepted }
            )
                continue;
            var mail = StaffMail.Create(StaffMailKind.ReviewRequest, person.Id, path);
            await outbox.AddAsync(mail with { Topic = Topic, ActorName = actor.Name, IsMandatory = true });
        }
    }
}
