using MimeKit;

namespace Broadsheet.Audience.Feedback;

/// <summary>Reads bounces (RFC 3464) and complaints (RFC 5965) that have arrived as mail.</summary>
internal static class MimeReports
{
    // A sender without a domain must be read too, or it would count as a server's empty address.
    private static readonly ParserOptions Options = new()
    {
        MaxHeaderLength = int.MaxValue,
#pragma warning disable CS0618 // MimeKit has no other way to read such an address.
        AllowAddressesWithoutDomain = true,
#pragma warning restore CS0618
    };

    /// <summary>Null for a delay, an absence note or a reply. A bounce in another format names no mail.</summary>
    /// <exception cref="FormatException">The bytes are no mail.</exception>
    public static DeliveryReport? Read(byte[] mail)
    {
        using var report = MimeMessage.Load(Options, new MemoryStream(mail));
        var parts = report.BodyParts.ToList();
        var original = parts.OfType<MessagePart>().FirstOrDefault()?.Message?.MessageId;
        DateTimeOffset? time = report.Date == DateTimeOffset.MinValue ? null : report.Date;
        if (parts.OfType<MessageFeedbackReport>().Any(part => part.Fields["Feedback-Type"]?.Trim() == "abuse"))
            return new(ReportKind.Complaint, null, time, MessageId: original);
        if (!parts.OfType<MessageDeliveryStatus>().Any() && !parts.OfType<MessageFeedbackReport>().Any())
            return IsFromServer(report) ? new(ReportKind.Failure, null, time) : null;
        var failed = parts
            .OfType<MessageDeliveryStatus>()
            .SelectMany(part => part.StatusGroups)
            .FirstOrDefault(group => group["Status"]?.Trim() is ['5', ..] || group["Action"]?.Trim() == "failed");
        return failed is null
            ? null
            : new(ReportKind.Failure, null, time, $"{failed["Status"]} {failed["Diagnostic-Code"]}", original);
    }

    private static bool IsFromServer(MimeMessage mail) =>
        mail.Headers.Contains("X-Failed-Recipients")
        || mail.From.Mailboxes.All(sender =>
            sender.LocalPart.ToUpperInvariant() is "" or "MAILER-DAEMON" or "POSTMASTER"
        );
}
