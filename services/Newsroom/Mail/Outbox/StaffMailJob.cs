using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Mail;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Mail.Sending;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Newsroom.Mail.Outbox;

/// <summary>
/// Sends the stored mail, in every process. Each is claimed on disk first, and repeated only if it surely has not
/// left. So a crash can lose a mail, which is reported, but cannot send one twice.
/// </summary>
internal sealed partial class StaffMailJob(
    DocumentCollection<StaffMail> mails,
    DocumentCollection<StaffMailFailure> failures,
    DocumentCollection<Person> people,
    PasswordResetLinks resetLinks,
    StaffMailComposer composer,
    Mailer mailer,
    TimeProvider time,
    ILogger<StaffMailJob> logger
) : Job(new("staff-mail", TimeSpan.FromSeconds(30)) { IsPolling = true })
{
    private const int BatchSize = 100;

    private static readonly TimeSpan SendTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan ClaimLifetime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LongestRetry = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan MailLifetime = TimeSpan.FromDays(1);

    public override async Task RunAsync(CancellationToken stopping)
    {
        var due = await mails.ListAsync(
            new(StaffMail.ByDue.AtMost(time.Now())) { OrderBy = StaffMail.ByDue, Limit = BatchSize },
            stopping
        );
        await using var connection = mailer.CreateConnection();
        foreach (var mail in due)
        {
            stopping.ThrowIfCancellationRequested();
            var claimed = mail with { Claim = Tokens.Create(), Due = time.Now() + ClaimLifetime };
            var stored = await mails.ChangeAsync(mail.Id, known => known == mail ? claimed : known, default);
            if (!ReferenceEquals(stored, claimed))
                continue;
            var result = mail.Claim is null
                ? await SendAsync(claimed, connection, stopping)
                : new(MailOutcome.Unknown, "The process stopped while it was sending.");
            await FinishAsync(claimed, result);
        }
        if (due.Count == BatchSize)
            NextPause = TimeSpan.Zero;
    }

    // Null if the mail is not wanted.
    private async Task<MailResult?> SendAsync(StaffMail mail, MailConnection connection, CancellationToken stopping)
    {
        if (await people.FindAsync(mail.PersonId, default) is not { } person || !IsWanted(mail, person))
            return null;
        if (time.Now() - mail.Queued >= MailLifetime)
            return new(MailOutcome.Unreachable, "The mail could not be sent within a day.");
        var message =
            mail.Kind is StaffMailKind.PasswordReset
                ? composer.ComposePasswordReset(person, await resetLinks.IssueAsync(person))
                : composer.ComposeNotice(
                    person,
                    mail.Topic ?? $"{mail.Kind}",
                    mail.Details ?? mail.ActorName!,
                    mail.Section,
                    mail.DraftPath!,
                    mail.IsMandatory == true,
                    mail.Deadline
                );
        using var timeout = new CancellationTokenSource(SendTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stopping);
        return await connection.SendAsync(message, either.Token);
    }

    // Somebody without a password gets none this way, so that the OpenID Connect provider alone decides about them.
    private static bool IsWanted(StaffMail mail, Person person) =>
        !person.IsDisabled
        && mail.Kind switch
        {
            StaffMailKind.PasswordReset => person.PasswordHash is not null,
            _ when mail.Topic?.StartsWith(DraftMails.PlanningPrefix, StringComparison.Ordinal) == true =>
                !person.IsPlanningMailOff,
            StaffMailKind.ReviewRequest => mail.IsMandatory == true || !person.IsReviewMailOff,
            _ => !person.IsReturnMailOff,
        };

    // A newer mail with the same id has no claim or another, and stays.
    private async Task FinishAsync(StaffMail mail, MailResult? result)
    {
        var now = time.Now();
        var retry = mail with
        {
            Claim = null,
            Failures = mail.Failures + 1,
            Due = now + Backoff.GetPause(mail.Failures + 1, FirstRetry, LongestRetry),
        };
        // The notice about a new relay must outlast a mistyped password of that relay.
        var mayPass =
            result?.Outcome is MailOutcome.Deferred or MailOutcome.Unreachable
            || (result?.Outcome is MailOutcome.Rejected && mail.IsMandatory == true);
        var isRetried = mayPass && retry.Due - mail.Queued < MailLifetime;
        if (isRetried)
            await mails.ChangeAsync(mail.Id, known => known.Claim == mail.Claim ? retry : known, default);
        else
            await mails.RemoveAsync(
                new DocumentQuery<StaffMail>(StaffMail.ById.Is(mail.Id), StaffMail.ByClaim.Is(mail.Claim)),
                default
            );
        if (result is null or { Outcome: MailOutcome.Accepted or MailOutcome.Saved })
            return;
        await failures.SetAsync(new(now, mail.Kind, result, IsFinal: !isRetried), default);
        if (!isRetried)
            Log.GivenUp(logger, mail.Kind, result.Outcome, result.Reason);
        else if (mail.Failures == 0)
            Log.Delayed(logger, mail.Kind, result.Outcome, result.Reason);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Gave up a staff mail ({Kind}, {Outcome}): {Reason}")]
        public static partial void GivenUp(ILogger logger, StaffMailKind kind, MailOutcome outcome, string? reason);

        [LoggerMessage(Level = LogLevel.Warning, Message = "A staff mail is delayed ({Kind}, {Outcome}): {Reason}")]
        public static partial void Delayed(ILogger logger, StaffMailKind kind, MailOutcome outcome, string? reason);
    }
}
