using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Feedback;

/// <summary>Applies delivery reports to readers and their mails. Repeating one changes nothing.</summary>
internal sealed class ReportRecorder(
    DocumentCollection<Reader> readers,
    SendingStore sendings,
    BounceRecorder bounces,
    TimeProvider time
)
{
    /// <summary>Returns whether the address is suppressed now.</summary>
    public async Task<bool> RecordAsync(DeliveryReport report)
    {
        var key = report.MessageId?.Trim(' ', '<').Split('@')[0] ?? "";
        var parts = key.Split('.');
        var readerId = ReaderCsv.ParseAddress(report.Email) is { } email
            ? Reader.DeriveId(email)
            : parts.ElementAtOrDefault(1);
        if (readerId is null || await readers.FindAsync(readerId, default) is not { } reader)
            return false;
        var sendingId = Secrets.AreEqual(MailChannel.CreateKey(parts[0], reader), key) ? parts[0] : null;
        if (sendingId is null && report.Email is null)
            return false;
        var now = time.Now();
        // Some formats have only whole seconds.
        var happened =
            report.Time < now.AddSeconds(-1)
                ? report.Time.Value.ToUniversalTime().AddSeconds(1).TruncateToMilliseconds()
                : now;
        var no = new Choice(Choice.All, false, ConsentOrigin.Provider, happened, now);
        var isOutdated = happened < reader.Allowed;
        if (report.Kind == ReportKind.Unsubscription || (report.Kind == ReportKind.Complaint && isOutdated))
            await readers.ChangeAsync(reader.Id, known => known.Choose([no], now), default);
        else if (report.Kind == ReportKind.Complaint)
            await readers.ChangeAsync(reader.Id, known => known.Suppress(Suppression.Complaint, now), default);
        else if (!isOutdated)
            await BounceAsync(reader, sendingId, report);
        return (await readers.FindAsync(reader.Id, default))?.Suppression is not null;
    }

    private async Task BounceAsync(Reader reader, string? sendingId, DeliveryReport report)
    {
        var reply = SmtpReply.HideAddresses(report.Reply ?? "", reader.Email ?? "");
        if (sendingId is not null)
            await bounces.ReturnAsync(reader.Id, sendingId, reply);
        // The latest mail is only the likely one. That is enough to undo the suppression, but not to send it again.
        sendingId ??= (await sendings.ListRecipientsAsync(reader))
            .Where(row => row.State != RecipientState.Waiting)
            .MaxBy(row => row.Time)
            ?.SendingId;
        // Providers also call it a hard bounce when a server blocks the sender.
        var isHard =
            report.Kind == ReportKind.HardBounce ? !EnhancedStatus.IsPolicy(reply) : EnhancedStatus.IsBadAddress(reply);
        await bounces.RecordAsync(reader.Id, sendingId, new(reply, isHard));
    }
}
