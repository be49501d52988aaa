using Broadsheet.Audience.Members;
using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Payments;

/// <summary>
/// Makes up for lost events, each night and after a restore. It compares Stripe's lists with the site's copies, and
/// leaves each difference to <see cref="StripeSync"/>, since a list is outdated by the time it has been read.
/// </summary>
internal sealed class Reconciler(
    DocumentCollection<Member> records,
    DocumentCollection<Donation> donations,
    DocumentCollection<Marker> markers,
    MemberStore members,
    StripeApi stripe,
    StripeSync sync,
    RestoreHold hold,
    IOptions<StripeOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time
)
    : Job(
        new("stripe-reconciliation", TimeSpan.FromMinutes(5))
        {
            IsEnabled = !string.IsNullOrEmpty(options.Value.SecretKey),
            IsPolling = true,
            ExclusiveIn = AudienceService.Name,
            Timeout = TimeSpan.FromHours(4),
        }
    )
{
    /// <summary>The marker that is set from the release of a restored site until its customers are recovered.</summary>
    public const string RecoveryId = "stripe recovery";

    private const string DoneId = "stripe reconciled";

    private static readonly TimeSpan DonationPeriod = TimeSpan.FromDays(60);

    public async Task RestoreAsync(Member restored, CancellationToken cancellation)
    {
        await hold.BeginAsync(cancellation);
        var stored = await records.UpsertAsync(
            restored.Id,
            known => known is null ? restored : Member.Schema.Merge!(known, restored),
            cancellation
        );
        if (stored!.CustomerId is { } id)
            await sync.QueueAsync(id);
    }

    /// <summary>
    /// Has the next run also find those who subscribed after the backup. That waits until a person releases the site,
    /// because during a restore it would create accounts that the backup is about to bring.
    /// </summary>
    public async Task RequestRecoveryAsync(CancellationToken cancellation)
    {
        await markers.SetAsync(new(RecoveryId, "", time.Now()), cancellation);
        Wake();
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        // A change of the tiers' products changes what subscriptions mean.
        var products = string.Join(
            ' ',
            site.Value.Tiers.SelectMany(tier => tier.StripeProducts, (tier, id) => $"{tier.Id}={id}")
        );
        var (now, done) = (time.Now(), await markers.FindAsync(DoneId, stopping));
        var isRecovery = await markers.FindAsync(RecoveryId, stopping) is not null;
        if (
            !isRecovery
            && done?.Value == products
            && done.Time >= DigestSchedule.FindLatest(new() { Hour = 3 }, site.Value.FindZone(), now)
        )
            return;
        await CompareSubscriptionsAsync(isRecovery, stopping);
        if (site.Value.HasDonations())
            await foreach (var donation in stripe.ListDonationsAsync(now - DonationPeriod, stopping))
                if (await donations.FindAsync(donation.Id, stopping) != donation)
                    await sync.QueueAsync(donation.Id);
        await markers.SetAsync(new(DoneId, products, now), stopping);
        if (isRecovery)
            await markers.RemoveAsync(RecoveryId, stopping);
    }

    private async Task CompareSubscriptionsAsync(bool isRecovery, CancellationToken stopping)
    {
        var listed = new List<(string Customer, PaidSubscription Paid)>();
        await foreach (var subscription in stripe.ListAsync(null, stopping))
        {
            if (StripeRecords.Read(subscription, site.Value) is not { } paid)
                continue;
            listed.Add((subscription.CustomerId, paid));
            if (isRecovery && StripeRecords.IsOwn(subscription, site.Value))
                await RecoverAsync(subscription.CustomerId, stopping);
        }
        var current = listed.ToLookup(entry => entry.Customer, entry => entry.Paid);
        await foreach (var member in members.ScanAsync(stopping))
            if (
                member.CustomerId is { } id
                && (
                    member.HasNewAddress
                    || member.IsUnknownAtStripe
                    || !current[id].ToHashSet().SetEquals(member.Subscriptions)
                )
            )
                await sync.QueueAsync(id);
    }

    // The one match by address: the site has lost the id, and gave Stripe this address itself.
    private async Task RecoverAsync(string customerId, CancellationToken stopping)
    {
        if (
            await members.FindByCustomerAsync(customerId) is not null
            || EmailAddress.Parse((await stripe.FindCustomerAsync(customerId, stopping))?.Email) is not { } email
        )
            return;
        var member = await members.EnsureAsync(email, site.Value.Language);
        await members.ChangeAsync(member.Id, known => known with { CustomerId = known.CustomerId ?? customerId });
    }
}
