using Broadsheet.Mail;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Links;

namespace Broadsheet.Newsroom.Mail.Sending;

/// <summary>Sends the mail whose outcome an administrator waits to see. It tries once.</summary>
internal sealed class DirectMailer(Mailer mailer, StaffMailComposer composer, TimeProvider time)
{
    // The gateway gives a request up after 30 seconds, and an invitation's link would be lost with it.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    public Task<MailAttempt> SendTestAsync(Person to) => SendAsync(composer.ComposeTest(to));

    public Task<MailAttempt> SendInvitationAsync(string email, string inviter, IssuedLink link) =>
        SendAsync(composer.ComposeInvitation(email, inviter, link));

    private async Task<MailAttempt> SendAsync(OutgoingMail mail)
    {
        using var limit = new CancellationTokenSource(Timeout, time);
        var result = await mailer.SendAsync(mail, limit.Token);
        var status = result.Outcome switch
        {
            MailOutcome.Saved => MailAttemptStatus.Saved,
            MailOutcome.Accepted => MailAttemptStatus.Sent,
            MailOutcome.Unknown => MailAttemptStatus.Unknown,
            _ => MailAttemptStatus.Failed,
        };
        return new(status, result);
    }
}
