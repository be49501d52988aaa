using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Lists the discrepancies between the site and Stripe, and carries out their remedies.</summary>
internal sealed class AttentionDesk(
    DocumentCollection<Member> records,
    DocumentCollection<UnlinkedCustomer> unlinked,
    MemberStore members,
    CustomerMatcher matcher,
    StripeApi stripe,
    StripeLedger ledger,
    StripeSync sync,
    PaymentRecorder payments,
    Reconciler reconciler,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private static readonly Problem Settled = new Problem(
        "This has been settled in the meantime.",
        StatusCodes.Status409Conflict
    ).WithCode("outdated");
    private static readonly Problem NoCustomer = new Problem(
        "Stripe has no such customer. Give an id like cus_123.",
        StatusCodes.Status404NotFound
    )
        .WithCode("stripe.customer")
        .At("customer");

    public async Task<AttentionList> ListAsync(int skip)
    {
        var doubtful = await ListDoubtfulAsync();
        var all = doubtful
            .SelectMany(
                member => MemberAudit.List(member, time.Now()),
                (member, found) => new AttentionItem(found, member.Id)
            )
            .ToList();
        await foreach (var customer in unlinked.ScanPagesAsync(default))
            all.AddRange(
                customer.Subscriptions.Select(paid => new AttentionItem(
                    Discrepancy.Create(DiscrepancyKind.NoMember, paid)
                ))
            );
        all.AddRange((await payments.ListUnclearDonationsAsync()).Select(found => new AttentionItem(found)));
        var page = all.OrderBy(item => item.Discrepancy.Kind).Skip(skip).Take(AudienceClient.PageSize).ToList();
        var addresses = await members.FindAddressesAsync(page.Select(item => item.MemberId).OfType<string>());
        var items = page.Select(item => item with { Email = addresses.GetValueOrDefault(item.MemberId ?? "") });
        return new([.. items], all.Count, await reconciler.FindLastTimeAsync());
    }

    /// <summary>Gives a customer to the account of an address, also if another member has it.</summary>
    public async Task<Result<MemberReport>> LinkAsync(string customerId, string address)
    {
        if (!StripeIds.IsCustomer(customerId))
            return NoCustomer;
        var atStripe = await stripe.TryAsync<string>(
            async limit =>
                await stripe.FindCustomerAsync(customerId, limit) is { } customer ? customer.Email ?? "" : NoCustomer,
            default
        );
        if (!atStripe.Ok)
            return atStripe.Problem;
        if (EmailAddress.Parse(address == "" ? atStripe.Value : address) is not { } email)
            return new Problem("Give the member's e-mail address.").WithCode("email").At("email");
        var member = await members.EnsureAsync(email, site.Value.Language);
        var former = await members.FindByCustomerAsync(customerId);
        var isTransfer = former is not null && former.Id != member.Id;
        await members.ChangeAsync(member.Id, known =>
            known.Link(customerId) with
            {
                HasNewAddress = known.HasNewAddress || isTransfer,
            }
        );
        if (isTransfer)
            await members.ChangeAsync(former!.Id, known => known.Unlink(customerId));
        await RefreshAsync(customerId);
        return await members.ReportAsync(await members.FindAsync(member.Id)) is { } report ? report : Settled;
    }

    /// <summary>
    /// Cancels a subscription that is still listed, so that an old page cannot end a member's last one.
    /// </summary>
    public async Task<Problem?> CancelAsync(string customerId, string subscriptionId)
    {
        if (!StripeIds.IsCustomer(customerId))
            return NoCustomer;
        if (await sync.FetchAsync(customerId, default) is { } outage)
            return outage;
        var member = await members.FindByCustomerAsync(customerId);
        var cancelled = await stripe.TryAsync<string>(
            async limit =>
            {
                var isListed = member is null
                    ? (await matcher.ListOwnAsync(customerId, limit)).Exists(paid => paid.Id == subscriptionId)
                    : MemberAudit
                        .List(member, time.Now())
                        .Any(found =>
                            found.Customer == customerId
                            && found.Subscription == subscriptionId
                            && found.IsCancellable()
                        );
                if (!isListed)
                    return Settled;
                await ledger.CancelAsync(customerId, subscriptionId, limit);
                return subscriptionId;
            },
            default
        );
        if (!cancelled.Ok)
            return cancelled.Problem;
        if (member is not null)
        {
            var settled = MemberAudit
                .List(member, time.Now())
                .Where(found => found.Subscription == subscriptionId && found.IsDismissible())
                .ToList();
            // In every other case the member has paid for the time that is left, so it must be listed.
            if (settled.Exists(found => found.Kind is DiscrepancyKind.PayingTwice or DiscrepancyKind.Disputed))
                settled.Add(new(DiscrepancyKind.EndedEarly, customerId) { Subscription = subscriptionId });
            await AcceptAsync(member, settled);
        }
        await RefreshAsync(customerId);
        return null;
    }

    public async Task<Problem?> DismissAsync(string customerId, string key)
    {
        foreach (var member in await ListDoubtfulAsync())
        {
            var listed = MemberAudit
                .List(member, time.Now())
                .Where(found => found.Customer == customerId && found.GetKey() == key && found.IsDismissible())
                .ToList();
            if (listed is not [] && await AcceptAsync(member, listed) is not null)
                return null;
        }
        return Settled;
    }

    private Task<IReadOnlyList<Member>> ListDoubtfulAsync() =>
        records.ListAsync(new(Member.ByLabel.Has(MemberLabels.Doubtful)), default);

    private Task<Member?> AcceptAsync(Member member, List<Discrepancy> accepted) =>
        members.ChangeAsync(member.Id, known =>
            known with
            {
                Dismissed = [.. known.Dismissed.Union(accepted.Select(found => found.GetKey()))],
            }
        );

    private async Task RefreshAsync(string customerId)
    {
        if (await sync.FetchAsync(customerId, default) is not null)
            await sync.QueueAsync(customerId);
    }
}
