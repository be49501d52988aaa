using Broadsheet.Site.Settings;

namespace Broadsheet.Mail;

/// <summary>A message to one recipient. The <see cref="Mailer"/> adds the sender and the signature.</summary>
/// <param name="To">Address of the recipient.</param>
/// <param name="Subject">Plain text. Line breaks become spaces.</param>
/// <param name="Text">The plain text part.</param>
public sealed record OutgoingMail(string To, string Subject, string Text)
{
    /// <summary>Whether it goes to the staff, who must be able to sign in to a copy of the site too.</summary>
    public bool IsForStaff { get; init; }

    /// <summary>Whether a reader cannot do without it, like a code. Other mail to readers needs a way out.</summary>
    public bool IsEssential { get; init; }

    /// <summary>The HTML part; null for none.</summary>
    public string? Html { get; init; }

    /// <summary>The Message-ID before its <c>@</c>, so that a repeated message keeps it; null for a new one.</summary>
    public string? Key { get; init; }

    /// <summary>The URL that unsubscribes the recipient by a POST (RFC 8058). Optional mail must have one.</summary>
    public string? UnsubscribeUrl { get; init; }

    /// <summary>Replaces parts of the site's sender; null for none.</summary>
    public MailIdentity? Identity { get; init; }
}
