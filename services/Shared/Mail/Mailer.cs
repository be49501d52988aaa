using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.Senders;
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
    [FromKeyedServices(MailRegistration.RelayName)] OutsideMonitor? monitor = null,
    SendingHold? hold = null,
    SavedConnections? connections = null
)
{
    // A relay defers one recipient for a fault of that address, and all of them when a quota is used up.
    private const int DeferralsOfAQuota = 2;

    private readonly HashSet<string> deferredRecipients = [];

    public RelayChoice Relays { get; } = new(configuration, connections);

    /// <summary>Whether newsletters have a relay of their own.</summary>
    public bool HasBulkRelay => Relays.HasBulkRelay;

    internal bool IsOnHold => Relay is not null && hold is { IsOn: true };

    internal bool ChecksRevocation => options.Value.CheckRevocation;

    /// <summary>Host and port of the relay; null if mail is written to files.</summary>
    public string? Relay => Relays.Choose(isBulk: false)?.ToString();

    /// <summary>
    /// Whether pages may promise a mail. The folder serves only local trials, and a restored relay needs its password.
    /// </summary>
    public bool ReachesReaders =>
        Relays.Saved is not { Secrets: null }
        && (Relay is not null || !PrivateNetworks.IsPublicHost(new(site.Value.Address)));

    /// <summary>The signing key; null if the site has none.</summary>
    public DkimKey? Dkim { get; } =
        options.Value.DkimKey is { } key ? DkimKey.Parse(key, options.Value.DkimSelector) : null;

    /// <summary>Address of the sender.</summary>
    public string From =>
        EmailAddress.Parse(
            options.Value.From ?? Relays.Account?.From ?? "no-reply@" + new Uri(site.Value.Address).IdnHost
        ) ?? "no-reply@localhost";

    /// <summary>The sender's domain, whose DNS records vouch for the mail.</summary>
    public string Domain => From.Split('@')[1];

    /// <summary>Creates a connection for many messages. It opens with the first.</summary>
    /// <param name="isBulk">Whether it is for newsletters, which have their own relay and headers.</param>
    public MailConnection CreateConnection(bool isBulk = false) => new(this, Relays.Choose(isBulk), folder, isBulk);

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
        var problem = DescribeFault(await connection.ProbeAsync(cancellation), isBulk: false);
        if (problem is not null || !HasBulkRelay)
            return problem;
        await using var bulk = CreateConnection(isBulk: true);
        return DescribeFault(await bulk.ProbeAsync(cancellation), isBulk: true);
    }

    internal void Report(MailResult result, string recipient, bool isBulk)
    {
        // A sending compares its recipients and reports by itself. Its success says nothing about another relay.
        if (isBulk && (result.MayConcernRecipient || HasBulkRelay))
            return;
        var deferred = CountDeferred(result.Outcome, recipient);
        if (result.Outcome == MailOutcome.Accepted)
            monitor?.ReportSuccess();
        else if (deferred >= DeferralsOfAQuota)
            monitor?.ReportFailure(DescribeFault(result with { Outcome = MailOutcome.Unreachable }, isBulk)!);
        else if (DescribeFault(result, isBulk) is { } problem)
            monitor?.ReportFailure(problem);
    }

    /// <summary>The signed message; null if its recipient is no address.</summary>
    internal MimeMessage? Compose(OutgoingMail mail, bool isBulk = false, string? relayHeader = null)
    {
        if (mail is { IsForStaff: false, IsEssential: false, UnsubscribeUrl: null })
            throw new ArgumentException("Optional mail to a reader needs a URL that unsubscribes.", nameof(mail));
        if (EmailAddress.Parse(mail.To) is not { } recipient)
            return null;
        var domain = Domain;
        var sender = EmailAddress.Parse(mail.Identity?.From) ?? From;
        var message = new MimeMessage
        {
            From = { CreateMailbox(ToLine(mail.Identity?.Name ?? site.Value.Name), sender) },
            To = { CreateMailbox(null, recipient) },
            Subject = ToLine(mail.Subject),
            Date = time.Now(),
            MessageId = mail.Key is null ? MimeUtils.GenerateMessageId(domain) : $"{mail.Key}@{domain}",
            Body = new BodyBuilder { TextBody = mail.Text, HtmlBody = mail.Html }.ToMessageBody(),
        };
        if (EmailAddress.Parse(mail.Identity?.ReplyTo ?? options.Value.ReplyTo) is { } replyTo)
            message.ReplyTo.Add(CreateMailbox(null, replyTo));
        foreach (var line in isBulk ? options.Value.NewsletterHeaders : [])
        {
            var parts = line.Split(':', 2, StringSplitOptions.TrimEntries);
            message.Headers.Add(parts[0], parts[1]);
        }
        // The operator's header of the same name wins.
        if (
            relayHeader?.Split(':', 2, StringSplitOptions.TrimEntries) is [var name, var value]
            && !message.Headers.Contains(name)
        )
            message.Headers.Add(name, value);
        // Keeps out-of-office replies away (RFC 3834).
        message.Headers.Add("Auto-Submitted", "auto-generated");
        if (mail.UnsubscribeUrl is { } url)
        {
            // Set as it is, because a folded or encoded URL does not work in every mail program.
            var header = new Header(HeaderId.ListUnsubscribe, "");
            header.SetRawValue(Encoding.ASCII.GetBytes($" <{ToAscii(new(url))}>\r\n"));
            message.Headers.Add(header);
            message.Headers.Add(HeaderId.ListUnsubscribePost, "List-Unsubscribe=One-Click");
        }
        // No server on the way then needs to change what was signed.
        message.Prepare(EncodingConstraint.SevenBit);
        Dkim?.Sign(message, domain);
        return message;
    }

    // MailKit sends to an address outside ASCII only in its normal form, with the domain in Unicode too (RFC 6532).
    private static MailboxAddress CreateMailbox(string? name, string address)
    {
        var mailbox = new MailboxAddress(name, address);
        if (!mailbox.IsInternational)
            return mailbox;
        try
        {
            return new(name, StreamSafeText.Normalise(mailbox.GetAddress(idnEncode: false), NormalizationForm.FormC));
        }
        catch (ArgumentException)
        {
            // It has no normal form, so MailKit will refuse it.
            return mailbox;
        }
    }

    // The other outcomes are about one message or one recipient.
    private string? DescribeFault(MailResult result, bool isBulk) =>
        result.Outcome switch
        {
            MailOutcome.Rejected => $"The mail relay {Relays.Choose(isBulk)} rejects this site ({result.Reason}).",
            MailOutcome.Unreachable => $"The mail relay {Relays.Choose(isBulk)} takes no mail ({result.Reason}).",
            _ => null,
        };

    private static string ToAscii(Uri url) =>
        new UriBuilder(url) { Host = url.IdnHost }
            .Uri
            .AbsoluteUri;

    private static string ToLine(string text) =>
        string.Concat(text.ReplaceLineEndings(" ").Select(sign => char.IsControl(sign) ? ' ' : sign));

    // The number of different recipients who were deferred or refused in a row.
    private int CountDeferred(MailOutcome outcome, string recipient)
    {
        lock (deferredRecipients)
        {
            if (outcome is not (MailOutcome.Deferred or MailOutcome.Refused))
                deferredRecipients.Clear();
            else if (deferredRecipients.Count < DeferralsOfAQuota)
                deferredRecipients.Add(recipient);
            return deferredRecipients.Count;
        }
    }
}
