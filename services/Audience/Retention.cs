using Broadsheet.Audience.Account;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience;

/// <summary>
/// Deletes unconfirmed addresses, old codes, sessions, gifts and counters, and the recipients of old sendings.
/// </summary>
internal sealed class Retention(
    DocumentCollection<Confirmation> confirmations,
    DocumentCollection<LimitCount> limits,
    DocumentCollection<Sending> sendings,
    DocumentCollection<Recipient> recipients,
    DocumentCollection<SignInRequest> signIns,
    ReaderSessions sessions,
    GiftLinks gifts,
    SendingStore store,
    TimeProvider time
)
{
    public async Task RunAsync(CancellationToken stopping)
    {
        var now = time.Now();
        await confirmations.RemoveAsync(Confirmation.ByExpires.LessThan(now), stopping);
        await limits.RemoveAsync(LimitCount.ByExpires.LessThan(now), stopping);
        await signIns.RemoveAsync(SignInRequest.ByExpires.LessThan(now), stopping);
        await sessions.Store.RemoveIdleAsync(stopping);
        await gifts.RemoveOldAsync(stopping);
        DocumentQuery<Sending> unpurged = new(Sending.ByIsPurged.Is(false));
        foreach (var sending in await sendings.ListAsync(unpurged, stopping))
            if (
                sending.State is SendingState.Done or SendingState.Cancelled
                && now - sending.Moved > Recipient.Lifetime
            )
                await PurgeAsync(sending, stopping);
    }

    private async Task PurgeAsync(Sending sending, CancellationToken stopping)
    {
        var counts = sending.Counts ?? await store.CountAsync(sending.Id, isFinished: true);
        await sendings.ChangeAsync(sending.Id, known => known with { Counts = counts }, stopping);
        await recipients.RemoveAsync(Recipient.Select(sending.Id), stopping);
        // Mail stays for the archive.
        if (sending.IsPush)
            await sendings.RemoveAsync(sending.Id, stopping);
        else
            await sendings.ChangeAsync(
                sending.Id,
                known => known with { IsPurged = true, BlockedDomains = [] },
                stopping
            );
    }
}
