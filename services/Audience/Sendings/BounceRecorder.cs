using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>Suppresses the addresses whose mail fails for good, and undoes that for a whole sending.</summary>
internal sealed class BounceRecorder(
    DocumentCollection<Reader> readers,
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    TimeProvider time
)
{
    // So many sendings must fail without a clear cause. As many mails without a failure forgive them.
    private const int MaxFailures = 3;

    // No real list has so many dead addresses, but a relay that accepts first and bounces later can say so.
    private const double MassShare = 0.8;
    private const int PageSize = 250;

    public Task<long> CountSuppressedAsync(string sendingId) =>
        readers.CountAsync(SelectSuppressed(sendingId), default);

    public async Task RecordAsync(string readerId, string? sendingId, Bounce bounce)
    {
        var sending = sendingId is null ? null : await sendings.FindAsync(sendingId, default);
        if (sending?.HasMassBounce == true || !(bounce.IsHard || EnhancedStatus.MayBeBadAddress(bounce.Reply)))
            return;
        await readers.ChangeAsync(readerId, Blame, default);
        if (sending is null)
            return;
        var isMass = await CountSuppressedAsync(sending.Id) >= Math.Max(RefusalJudge.MaxRun, sending.Total * MassShare);
        // Another bounce may have found that out meanwhile.
        var stored = await sendings.ChangeAsync(
            sending.Id,
            known => isMass ? known with { HasMassBounce = true } : known,
            default
        );
        if (stored?.HasMassBounce == true)
            await UndoAsync(sending.Id);

        Reader Blame(Reader reader)
        {
            if (reader.Suppression is not null)
                return reader;
            List<string> failures = [.. reader.Failures.Union([sendingId ?? ""])];
            return bounce.IsHard || failures.Count >= MaxFailures
                ? reader.Suppress(Suppression.Bounce, time.Now(), sendingId)
                : reader with
                {
                    Failures = failures,
                    MailsSinceFailure = 0,
                };
        }
    }

    /// <summary>Notes that the relay has taken a mail. Its bounce may still come.</summary>
    public async Task RecordAcceptedAsync(Reader reader)
    {
        if (reader.Failures is [])
            return;
        await readers.ChangeAsync(
            reader.Id,
            known =>
                known with
                {
                    MailsSinceFailure = known.MailsSinceFailure + 1,
                    Failures = known.MailsSinceFailure < MaxFailures ? known.Failures : [],
                },
            default
        );
    }

    /// <summary>Counts a mail as refused that the relay had taken, so that it can be sent again.</summary>
    public async Task ReturnAsync(string readerId, string sendingId, string reply, string key)
    {
        var wasAccepted = false;
        await recipients.ChangeAsync(
            Recipient.CreateId(sendingId, readerId),
            row =>
            {
                wasAccepted = row.State == RecipientState.Accepted;
                return wasAccepted ? row with { State = RecipientState.Refused, Reply = reply, BounceKey = key } : row;
            },
            default
        );
        if (wasAccepted)
            await sendings.ChangeAsync(sendingId, Recount, default);

        static Sending Recount(Sending sending) =>
            sending.Counts is { } counts
                ? sending with
                {
                    Counts = counts with { Accepted = counts.Accepted - 1, Refused = counts.Refused + 1 },
                }
                : sending;
    }

    public async Task UndoAsync(string sendingId)
    {
        IReadOnlyList<Reader> page;
        do
        {
            page = await readers.ListAsync(SelectSuppressed(sendingId) with { Limit = PageSize }, default);
            await Task.WhenAll(
                page.Select(reader =>
                    readers.ChangeAsync(
                        reader.Id,
                        known => known.UndoBounce(time.Now()) with { SuppressedIn = null },
                        default
                    )
                )
            );
        } while (page.Count == PageSize);
    }

    private static DocumentQuery<Reader> SelectSuppressed(string sendingId) => new(Reader.BySuppressedIn.Is(sendingId));
}
