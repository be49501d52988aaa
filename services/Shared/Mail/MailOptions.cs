using System.ComponentModel.DataAnnotations;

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

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (From is not null && EmailAddress.Parse(From) is null)
            yield return new("From: give one address without a name, such as news@example.org.");
    }
}
