namespace Broadsheet.Newsroom.Mail.Sending;

/// <summary>Tells whether a mail has left the site. The API writes the names in lower case.</summary>
public enum MailAttemptStatus
{
    /// <summary>The relay has taken it.</summary>
    Sent,

    /// <summary>The site has no relay, so it was written to a file.</summary>
    Saved,

    /// <summary>It has not left.</summary>
    Failed,

    /// <summary>The connection broke while it was on its way.</summary>
    Unknown,
}
