using System.ComponentModel.DataAnnotations;
using MimeKit;

namespace Broadsheet.Mail;

/// <summary>Settings of outgoing mail, section <c>Mail</c>. The relay is <c>ConnectionStrings:Smtp</c>.</summary>
public sealed class MailOptions : IValidatableObject
{
    /// <summary>Address of the sender; by default <c>no-reply</c> at the site's host name.</summary>
    public string? From
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value.Trim();
    }

    /// <summary>
    /// Private RSA key that signs mail for the sender's domain, as PEM or as its Base64 on one line. Without it, mail
    /// is signed only if the relay does that.
    /// </summary>
    public string? DkimKey
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>Name of the key in DNS, before <c>._domainkey</c>.</summary>
    [RegularExpression("[A-Za-z0-9][A-Za-z0-9.-]{0,62}", ErrorMessage = "use letters, digits, dots and hyphens")]
    public string DkimSelector { get; set; } = "broadsheet";

    /// <summary>The address that gets replies, if not the sender.</summary>
    public string? ReplyTo
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value.Trim();
    }

    /// <summary>Headers for newsletters and corrections, each like <c>X-PM-Message-Stream: broadcast</c>.</summary>
    public IList<string> NewsletterHeaders { get; } = [];

    /// <summary>
    /// Whether to ask the issuer of the relay's certificate if it is revoked. That needs port 80 to the internet.
    /// </summary>
    public bool CheckRevocation { get; set; }

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (From is not null && EmailAddress.Parse(From) is null)
            yield return new("From: give one address without a name, such as news@example.org.");
        if (ReplyTo is not null && EmailAddress.Parse(ReplyTo) is null)
            yield return new("ReplyTo: give one address without a name, such as desk@example.org.");
        if (!NewsletterHeaders.All(IsFurtherHeader))
            yield return new("NewsletterHeaders: give each as Name: value, and none that Broadsheet sets itself.");
    }

    private static bool IsFurtherHeader(string line) =>
        !line.Any(char.IsControl)
        && line.Contains(':')
        && Header.TryParse(line, out var header)
        && header.Id
            is not (
                HeaderId.From
                or HeaderId.Sender
                or HeaderId.To
                or HeaderId.Cc
                or HeaderId.Bcc
                or HeaderId.ReplyTo
                or HeaderId.Subject
                or HeaderId.Date
                or HeaderId.MessageId
                or HeaderId.ContentType
                or HeaderId.ListUnsubscribe
            );
}
