using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Desk;

/// <summary>Counts members and adds up their payments.</summary>
internal sealed class MemberStatistics(
    DocumentCollection<Donation> donations,
    DocumentCollection<StripeHint> hints,
    DocumentCollection<Member> records,
    DocumentCollection<UnlinkedCustomer> unlinked,
    DocumentCollection<Marker> markers,
    MemberStore members,
    StripeApi stripe,
    RestoreHold hold,
    TimeProvider time
) : TotalsJob<MemberOverview>("member-figures", markers, time)
{
    protected override long Writes => records.Writes + donations.Writes + unlinked.Writes;

    protected override string Scope => stripe.Keys.Mode ?? "";

    public async Task<MemberOverview> ReadOverviewAsync(CancellationToken cancellation)
    {
        var totals = await ReadAsync(cancellation);
        return totals with
        {
            Pending = await hints.CountAsync(new() { IsScan = true }, cancellation),
            HasStripe = stripe.IsConfigured,
            IsOnHold = await hold.IsOnAsync(cancellation),
        };
    }

    protected override async Task<(MemberOverview Totals, long Records)> CountAsync(
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var accounts = 0;
        var supporters = new List<Member>();
        await foreach (var member in members.ScanAsync(cancellation))
        {
            accounts++;
            if (member.IsSupporter())
                supporters.Add(member);
        }
        var renewing = supporters
            .SelectMany(member => member.Subscriptions)
            .Where(paid =>
                paid is { Status: "active", CancelAt: null, IsCollectionPaused: false } && paid.GetEnd() > now
            )
            .ToLookup(paid => paid.Tier is not null, paid => (paid.Price, paid.PeriodsPerYear / 12));
        var isTestMode = stripe.Keys.Mode == "test";
        var recorded = await donations.ScanAsync(cancellation);
        var given = recorded.Where(one => isTestMode || !one.IsTest).ToList();
        var withoutMember = await unlinked
            .ScanPagesAsync(cancellation)
            .SelectMany(customer => customer.Subscriptions)
            .CountAsync(cancellation);
        var figures = new MemberOverview
        {
            Accounts = accounts,
            Tiers = supporters.SelectMany(member => member.ListTiers(now)).CountBy(tier => tier).ToDictionary(),
            MonthlyRevenue = Sum(renewing[true]),
            MonthlyDonations = Sum(renewing[false]),
            RecentDonations = Sum(given.Where(one => one.Time > now.AddDays(-30)).Select(one => (one.Kept, 1.0))),
            AllDonations = Sum(given.Select(one => (one.Kept, 1.0))),
            Billed = supporters.Count(member => member.Subscriptions.Count > 0),
            Attention = withoutMember + supporters.Sum(member => MemberAudit.List(member, now).Count()),
        };
        return (figures, accounts + recorded.Count + withoutMember);
    }

    private static List<Money> Sum(IEnumerable<(Money Money, double Weight)> amounts) =>
        [
            .. amounts
                .GroupBy(one => one.Money.Currency, one => one.Money.Amount * one.Weight)
                .Select(same => new Money((long)Math.Round(same.Sum()), same.Key))
                .OrderBy(sum => sum.Currency, StringComparer.Ordinal),
        ];
}
