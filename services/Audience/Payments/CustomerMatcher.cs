using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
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

    /// <summary>The recorded customers without a member that have one of some addresses.</summary>
    public async Task<List<string>> ListRecordedAsync(params IEnumerable<string> readerIds) =>
        [
            .. (await unlinked.ListAsync(new(UnlinkedCustomer.ByReaderId.In(readerIds)), default)).Select(customer =>
                customer.Id
            ),
        ];

    /// <summary>
    /// Links the customers with a member's address now, and closes their checkouts. One that pays for another
    /// account, as when an import or a backup has an earlier address, is left to a person.
    /// </summary>
    public async Task AdoptAsync(RecordLease<Member> lease)
    {
        if (await members.FindReaderAsync(lease.Record) is not { } reader)
            return;
        var elsewhere = new List<Discrepancy>();
        var found = await stripe.ListCustomersAsync(reader.Email!, lease.Token);
        foreach (var id in found.Union(await ListRecordedAsync(reader.Id)).Except(lease.Record.ListCustomers()))
        {
            await pages.ExpireCheckoutsAsync(id, sparesDonations: false, lease.Token);
            var running = await ListOwnAsync(id, lease.Token);
            if (await members.FindByCustomerAsync(id) is { } owner && owner.Id != lease.Record.Id)
                elsewhere.AddRange(
                    running
                        .Where(paid => paid.Tier is not null && !owner.HasNewAddress)
                        .Select(paid => Discrepancy.Create(DiscrepancyKind.OtherAccount, paid))
                );
            else if (running is not [] || await MayPayClaimedTierAsync(lease, id))
                await lease.ChangeAsync(known => known.Link(id) with { Changed = time.Now() });
        }
        await lease.ChangeAsync(known =>
            known with
            {
                Findings =
                [
                    .. known.Findings.Where(finding => finding.Kind != DiscrepancyKind.OtherAccount),
                    .. elsewhere,
                ],
            }
        );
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

    // Until an imported member's subscription is found, one to any product may be it.
    private async Task<bool> MayPayClaimedTierAsync(RecordLease<Member> lease, string customerId) =>
        lease.Record.ClaimedTier is not null && await ledger.ListRunningAsync(customerId, lease.Token) is not [];
}
