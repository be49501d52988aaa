using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Payments;

/// <summary>
/// Finds the members of customers who pay this site, by the address at Stripe. That is the proof which Stripe's own
/// portal asks for. A customer who has a member keeps it, whatever becomes of the address.
/// </summary>
internal sealed class CustomerMatcher(
    DocumentCollection<UnlinkedCustomer> unlinked,
    MemberStore members,
    StripeApi stripe,
    StripeLedger ledger,
    StripePages pages,
    RestoreHold hold,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    /// <summary>Links a customer without a member and returns that, or else records it for a person.</summary>
    public async Task<Member?> MatchAsync(string customerId, CancellationToken cancellation)
    {
        var running = await ListOwnAsync(customerId, cancellation);
        if (running is [])
        {
            await ForgetAsync(customerId);
            return null;
        }
        var email = EmailAddress.Parse((await stripe.FindCustomerAsync(customerId, cancellation))?.Email);
        var readerId = email is null ? null : Reader.DeriveId(email);
        await unlinked.SetAsync(new(customerId, readerId, running, time.Now()), cancellation);
        // A restore may be about to bring the customer's member, and an import may just have.
        if (await hold.IsOnAsync(cancellation))
            return null;
        var member = await members.FindByCustomerAsync(customerId) ?? await members.FindByReaderAsync(readerId);
        return member is null ? null : await members.ChangeAsync(member.Id, known => known.Link(customerId));
    }

    public Task ForgetAsync(string customerId) => unlinked.RemoveAsync(customerId, default);

    /// <summary>The recorded customers without a member that have an address.</summary>
    public async Task<List<string>> ListRecordedAsync(string readerId) =>
        [
            .. (await unlinked.ListAsync(new(UnlinkedCustomer.ByReaderId.Is(readerId)), default)).Select(customer =>
                customer.Id
            ),
        ];

    /// <summary>
    /// Links the customers with a member's address now, and closes their checkouts. False if the address pays for a
    /// membership of another account, as when a restore has undone a change of address.
    /// </summary>
    public async Task<bool> AdoptAsync(RecordLease<Member> lease)
    {
        if (await members.FindReaderAsync(lease.Record) is not { } reader)
            return true;
        var isOnlyAccount = true;
        var found = await stripe.ListCustomersAsync(reader.Email!, lease.Token);
        foreach (var id in found.Union(await ListRecordedAsync(reader.Id)).Except(lease.Record.ListCustomers()))
        {
            await pages.ExpireCheckoutsAsync(id, sparesDonations: false, lease.Token);
            var running = await ledger.ListRunningAsync(id, lease.Token);
            if (await members.FindByCustomerAsync(id) is { } owner && owner.Id != lease.Record.Id)
                isOnlyAccount &=
                    owner.HasNewAddress
                    || !running.Exists(one => StripeRecords.IsOwn(one, site.Value) && StripeRecords.IsMembership(one));
            else if (running.Exists(one => StripeRecords.IsForSite(one, site.Value)))
                await lease.ChangeAsync(known => known.Link(id) with { Changed = time.Now() });
        }
        return isOnlyAccount;
    }

    /// <summary>The running subscriptions to this site of a customer without a member.</summary>
    public async Task<List<PaidSubscription>> ListOwnAsync(string customerId, CancellationToken cancellation)
    {
        var running = await ledger.ListRunningAsync(customerId, cancellation);
        return
        [
            .. running
                .Where(one => StripeRecords.IsForSite(one, site.Value))
                .Select(one => StripeRecords.Read(one, site.Value)!),
        ];
    }
}
