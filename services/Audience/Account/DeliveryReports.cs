using System.Security.Cryptography;
using System.Text;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;
using MimeKit;

namespace Broadsheet.Audience.Account;

/// <summary>
/// Suppresses an address after a bounce (RFC 3464) or a complaint (RFC 5965). The endpoint needs no key, because a
/// report counts only if it quotes the Message-ID of one of the reader's mails, which is signed.
/// </summary>
internal sealed class DeliveryReports(DocumentCollection<Reader> readers, ReaderStore store)
{
    private const int MaxBytes = 1_000_000;

    public async Task<IResult> ReadAsync(HttpRequest request)
    {
        var body = await LimitedBody.ReadAsync(request, MaxBytes, "Send one report at a time.");
        if (!body.Ok)
            return Results.Problem(body.Problem.Detail, statusCode: body.Problem.Status);
        try
        {
            using var report = await MimeMessage.LoadAsync(new MemoryStream(body.Value));
            var parts = report.BodyParts.ToList();
            var original = parts.OfType<MessagePart>().FirstOrDefault()?.Message?.MessageId;
            var reason =
                await FindReaderAsync(original) is { } reader && Interpret(parts) is { } found
                    ? (await store.SuppressAsync(reader.Id, found, CancellationToken.None))?.Suppression
                    : null;
            return Results.Ok(new { IsSuppressed = reason is not null });
        }
        catch (FormatException)
        {
            return Results.Problem("Send the whole report as the body, with its headers.", statusCode: 400);
        }
    }

    // Delays, full mailboxes and absence notes say nothing about the address.
    private static Suppression? Interpret(List<MimeEntity> parts)
    {
        if (parts.OfType<MessageFeedbackReport>().Any(part => part.Fields["Feedback-Type"]?.Trim() == "abuse"))
            return Suppression.Complaint;
        return parts
            .OfType<MessageDeliveryStatus>()
            .SelectMany(part => part.StatusGroups)
            .Any(group => EnhancedStatus.IsBadAddress(group["Status"] ?? ""))
            ? Suppression.Bounce
            : null;
    }

    private async Task<Reader?> FindReaderAsync(string? messageId) =>
        messageId?.Split('@')[0] is { } key
        && key.Split('.') is [var sending, var id, _]
        && await readers.FindAsync(id, default) is { } reader
        && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(key),
            Encoding.UTF8.GetBytes(MailChannel.CreateKey(sending, reader))
        )
            ? reader
            : null;
}
