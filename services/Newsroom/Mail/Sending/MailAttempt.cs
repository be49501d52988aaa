using Broadsheet.Mail;

namespace Broadsheet.Newsroom.Mail.Sending;

/// <summary>The outcome of a mail for which a request has waited.</summary>
public sealed record MailAttempt(MailAttemptStatus Status, MailResult Result);
