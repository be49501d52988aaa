namespace Broadsheet.Mail;

/// <summary>The fate of one attempt to send a message.</summary>
public enum MailOutcome
{
    /// <summary>The relay has taken the message.</summary>
    Accepted,

    /// <summary>The address does not exist.</summary>
    BadAddress,

    /// <summary>This message will never reach this recipient, for another reason such as a full mailbox.</summary>
    Refused,

    /// <summary>The relay asks to try this message again later.</summary>
    Deferred,

    /// <summary>The relay rejects the site itself: its password, sender or content. No recipient is to blame.</summary>
    Rejected,

    /// <summary>The relay cannot be reached. Nothing was sent.</summary>
    Unreachable,

    /// <summary>
    /// The connection broke while the message was on its way. Another attempt might deliver it twice.
    /// </summary>
    Unknown,

    /// <summary>The site has no relay, so the message was written to a file and reaches nobody.</summary>
    Saved,
}
