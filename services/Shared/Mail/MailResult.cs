using Broadsheet.Contracts;

namespace Broadsheet.Mail;

/// <summary>The result of one attempt to send a message.</summary>
/// <param name="Outcome">Its kind.</param>
/// <param name="Reason">The relay's response or the error, without any address, so that it may be logged.</param>
public sealed record MailResult(MailOutcome Outcome, string? Reason = null) : ExtensibleRecord
{
    /// <summary>Whether the relay failed it after hearing the recipient, so that others may fare better.</summary>
    public bool MayConcernRecipient { get; init; }

    public bool MayHaveLeft() => Outcome is MailOutcome.Accepted or MailOutcome.Saved or MailOutcome.Unknown;
}
