using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Desk;

/// <summary>Counts members and adds up their payments.</summary>
internal sealed class MemberStatistics(
    DocumentCollection<Donation> donations,
    DocumentCollection<StripeHint> hints,
    MemberStore members,
    StripeApi stripe,
    RestoreHold hold,
    TimeProvider time
)
{
    public async Task<MemberOverview> ReadAsync(CancellationToken cancellation)
    {
        var (now, accounts, supporters) = (time.Now(), 0, new List<Member>());
        await foreach (var member in members.ListAsync(cancellation))
        {
            accounts++;
            if (member.IsSupporter())
                supporters.Add(member);
        }
        var renewing = supporters
            .SelectMany(member => member.Subscriptions)
            .Where(paid => paid is { Status: "active" or "past_due", CancelAt: null } && paid.GetEnd() > now)
            .ToLookup(paid => paid.Tier is not null, paid => (paid.Price, paid.PeriodsPerYear / 12));
        var given = await donations.ListAsync(cancellation);
        return new()
        {
            Accounts = accounts,
            Tiers = supporters
                .SelectMany(member => member.ListGrants(now).Select(grant => grant.Tier).Distinct())
                .CountBy(tier => tier)
                .ToDictionary(),
            MonthlyRevenue = Sum(renewing[true]),
            MonthlyDonations = Sum(renewing[false]),
            RecentDonations = Sum(given.Where(one => one.Time > now.AddDays(-30)).Select(one => (one.Kept, 1.0))),
            AllDonations = Sum(given.Select(one => (one.Kept, 1.0))),
            Unpaid = await ReportAsync(
                supporters.Where(member => member.Subscriptions.Any(paid => paid.Status == "unpaid"))
            ),
            Unknown = await ReportAsync(supporters.Where(member => member.IsUnknownAtStripe)),
            Pending = await hints.CountAsync(new(), cancellation),
            HasStripe = stripe.IsConfigured,
            IsOnHold = await hold.IsOnAsync(cancellation),
        };
    }

    private static List<Money> Sum(IEnumerable<(Money Money, double Weight)> amounts) =>
        [
            .. amounts
                .GroupBy(one => one.Money.Currency, one => one.Money.Amount * one.Weight)
                .Select(same => new Money((long)Math.Round(same.Sum()), same.Key))
                .OrderBy(sum => sum.Currency, StringComparer.Ordinal),
        ];

    private async Task<List<MemberReport>> ReportAsync(IEnumerable<Member> found) =>
        [
            .. (
                await Task.WhenAll(found.Take(AudienceClient.PageSize).Select(members.ReportAsync))
            ).OfType<MemberReport>(),
        ];
}
