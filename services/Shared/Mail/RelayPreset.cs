namespace Broadsheet.Mail;

/// <summary>The settings that a mail provider documents.</summary>
/// <param name="Name">The provider. The hint for its form is the text <c>relay.hint.</c> and its first word.</param>
/// <param name="Domain">The domain of its relays in all regions.</param>
/// <param name="Account">The values of the form.</param>
/// <param name="SpfInclude">Its name in an SPF record; null if it sends with a return path of its own.</param>
public sealed record RelayPreset(string Name, string Domain, RelayAccount Account, string? SpfInclude = null)
{
    public static IReadOnlyList<RelayPreset> All { get; } =
    [
        new("Amazon SES", "amazonaws.com", new("email-smtp.eu-west-1.amazonaws.com")),
        new("Brevo", "brevo.com", new("smtp-relay.brevo.com", 465, "tls")),
        new("Mailgun", "mailgun.org", new("smtp.mailgun.org"), "mailgun.org"),
        new("Mailjet", "mailjet.com", new("in-v3.mailjet.com"), "spf.mailjet.com"),
        new("Microsoft 365", "office365.com", new("smtp.office365.com"), "spf.protection.outlook.com"),
        new("OVH", "ovh.net", new("smtp.mail.ovh.net", 465, "tls"), "mx.ovh.com"),
        new(
            "Postmark",
            "postmarkapp.com",
            new("smtp.postmarkapp.com", NewsletterHost: "smtp-broadcasts.postmarkapp.com")
            {
                NewsletterHeader = "X-PM-Message-Stream: broadcast",
            }
        ),
    ];

    public static RelayPreset? FindByHost(string host) =>
        All.FirstOrDefault(preset => host.EndsWith("." + preset.Domain, StringComparison.OrdinalIgnoreCase));
}
