using Broadsheet.Contracts;
using Broadsheet.Hosting.Outside;
using Broadsheet.Site;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using MimeKit;
using MimeKit.Utils;

namespace Broadsheet.Mail;

/// <summary>Sends the site's mail through its SMTP relay, or without one into the <see cref="MailFolder"/>.</summary>
public sealed class Mailer(
    IConfiguration configuration,
    IOptions<MailOptions> options,
    IOptions<SiteOptions> site,
    MailFolder folder,
    TimeProvider time,
    [FromKeyedServices(MailRegistration.RelayName)] OutsideMonitor? monitor = null
)
{
    // A relay defers one recipient for a fault of that address, and all of them when a quota is used up.
    private const int DeferralsOfAQuota = 2;

    private readonly HashSet<string> deferredRecipients = [];
    private readonly SmtpRelay? relay = SmtpRelay.Parse(configuration.GetConnectionString("Smtp"));

    /// <summary>Host and port of the relay; null if mail is written to files.</summary>
    public string? Relay => relay is null ? null : $"{relay.Host}:{relay.Port}";

    /// <summary>The signing key; null if the site has none.</summary>
    public DkimKey? Dkim { get; } =
        options.Value.DkimKey is { } key ? DkimKey.Parse(key, options.Value.DkimSelector) : null;

    /// <summary>Address of the sender.</summary>
    public string From =>
        EmailAddress.Parse(options.Value.From ?? "no-reply@" + new Uri(site.Value.Address).IdnHost)
        ?? "no-reply@localhost";

    /// <summary>The sender's domain, whose DNS records vouch for the mail.</summary>
    public string Domain => From.Split('@')[1];

    /// <summary>Creates a connection for many messages. It opens with the first.</summary>
    public MailConnection CreateConnection() => new(this, relay, folder);

    /// <summary>Sends one message on a connection of its own. Failures are results, not exceptions.</summary>
    public async Task<MailResult> SendAsync(OutgoingMail mail, CancellationToken cancellation)
    {
        await using var connection = CreateConnection();
        return await connection.SendAsync(mail, cancellation);
    }

    /// <summary>Connects and signs in to the relay. Returns the problem, or null.</summary>
    internal async Task<string?> ProbeAsync(CancellationToken cancellation)
    {
        await using var connection = CreateConnection();
        return DescribeFault(await connection.ProbeAsync(cancellation));
    }

    internal void Report(MailResult result, string recipient)
    {
        var deferred = CountDeferred(result.Outcome, recipient);
        if (result.Outcome == MailOutcome.Accepted)
            monitor?.ReportSuccess();
        else if (deferred >= DeferralsOfAQuota)
            monitor?.ReportFailure(DescribeFault(result with { Outcome = MailOutcome.Unreachable })!);
        else if (DescribeFault(result) is { } problem)
            monitor?.ReportFailure(problem);
    }

    /// <summary>The signed message; null if its recipient is no address.</summary>
    internal MimeMessage? Compose(OutgoingMail mail)
    {
        if (EmailAddress.Parse(mail.To) is not { } recipient)
            return null;
        var domain = Domain;
        var message = new MimeMessage
        {
            From = { new MailboxAddress(ToLine(site.Value.Name), From) },
            To = { new MailboxAddress(null, recipient) },
            Subject = ToLine(mail.Subject),
            Date = time.Now(),
            MessageId = mail.Key is null ? MimeUtils.GenerateMessageId(domain) : $"{mail.Key}@{domain}",
            Body = new BodyBuilder { TextBody = mail.Text, HtmlBody = mail.Html }.ToMessageBody(),
        };
        // Keeps out-of-office replies away (RFC 3834).
        message.Headers.Add("Auto-Submitted", "auto-generated");
        if (mail.UnsubscribeUrl is { } url)
        {
            // Set as it is, because a folded or encoded URL does not work in every mail program.
            var header = new Header(HeaderId.ListUnsubscribe, "");
            header.SetRawValue(System.Text.Encoding.ASCII.GetBytes($" <{ToAscii(new(url))}>\r\n"));
            message.Headers.Add(header);
            message.Headers.Add(HeaderId.ListUnsubscribePost, "List-Unsubscribe=One-Click");
        }
        // No server on the way then needs to change what was signed.
        message.Prepare(EncodingConstraint.SevenBit);
        Dkim?.Sign(message, domain);
        return message;
    }

    // The other outcomes are about one message or one recipient.
    private string? DescribeFault(MailResult result) =>
        result.Outcome switch
        {
            MailOutcome.Rejected => $"The mail relay {Relay} rejects this site ({result.Reason}).",
            MailOutcome.Unreachable => $"The mail relay {Relay} takes no mail ({result.Reason}).",
            _ => null,
        };

    private static string ToAscii(Uri url) =>
        new UriBuilder(url) { Host = url.IdnHost }
            .Uri
            .AbsoluteUri;

    private static string ToLine(string text) =>
        string.Concat(text.ReplaceLineEndings(" ").Select(sign => char.IsControl(sign) ? ' ' : sign));

    // The number of different recipients who were deferred in a row.
    private int CountDeferred(MailOutcome outcome, string recipient)
    {
        lock (deferredRecipients)
        {
            if (outcome != MailOutcome.Deferred)
                deferredRecipients.Clear();
            else if (deferredRecipients.Count < DeferralsOfAQuota)
                deferredRecipients.Add(recipient);
            return deferredRecipients.Count;
        }
    }
}
