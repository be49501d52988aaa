using System.ComponentModel.DataAnnotations;
using Broadsheet.Hosting.Settings;

namespace Broadsheet.Audience;

/// <summary>Settings of newsletters, notifications and accounts, section <c>Audience</c>.</summary>
public sealed class AudienceOptions
{
    /// <summary>Connections to the mail relay that a sending uses at once.</summary>
    [Range(1, 64)]
    public int Connections { get; set; } = 4;

    /// <summary>The most mails a second that the relay allows; 0 for no limit.</summary>
    [Range(0, 100_000)]
    public int MailsPerSecond { get; set; }

    /// <summary>The most mails in any minute that the relay allows; 0 for no limit.</summary>
    [Range(0, 10_000_000)]
    public int MailsPerMinute { get; set; }

    /// <summary>The most mails in any 24 hours that the relay allows; 0 for no limit.</summary>
    [Range(0, 100_000_000)]
    public int MailsPerDay { get; set; }

    /// <summary>The percentage of both limits that newsletters leave to sign-in codes and other single mails.</summary>
    [Range(0, 90)]
    public int ReservedPercent { get; set; } = 10;

    /// <summary>The password in the URL to which Amazon SES or Postmark sends bounces and complaints.</summary>
    [RegularExpression(".{16,}", ErrorMessage = "use at least 16 characters")]
    public string? WebhookPassword { get; set; }

    /// <summary>The key with which Mailgun signs its webhooks.</summary>
    public string? MailgunSigningKey { get; set; }

    /// <summary>
    /// The most confirmation mails that the sign-up form causes in an hour. Likewise for sign-in codes.
    /// </summary>
    [Range(1, 1_000_000)]
    public int SignUpsPerHour { get; set; } = 1000;

    /// <summary>
    /// The most sign-ups in an hour from one IPv4 address or IPv6 network. Likewise for sign-in codes.
    /// </summary>
    [Range(1, 1_000_000)]
    public int SignUpsPerClient { get; set; } = 30;

    /// <summary>The most notifications that a device gets in a day. Corrections do not count.</summary>
    [Range(1, 100)]
    public int NotificationsPerDay { get; set; } = 6;

    /// <summary>The most gift links that a member can make in 30 days.</summary>
    [Range(1, 100)]
    public int GiftsPerMonth { get; set; } = 10;

    /// <summary>The most checkouts that the site starts in an hour.</summary>
    [Range(1, 1_000_000)]
    public int CheckoutsPerHour { get; set; } = 500;

    /// <summary>The most checkouts in an hour from one IPv4 address or IPv6 network.</summary>
    [Range(1, 1_000_000)]
    public int CheckoutsPerClient { get; set; } = 10;

    /// <summary>
    /// Private networks in which push services may be, in CIDR notation. With any, plain HTTP is allowed too.
    /// </summary>
    [Networks]
    public IList<string> AllowedNetworks { get; } = [];
}
