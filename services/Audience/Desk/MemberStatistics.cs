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
    DocumentCollection<Marker> markers,
    MemberStore members,
    StripeApi stripe,
    RestoreHold hold,
    TimeProvider time
) : TotalsJob<MemberTotals>("member-totals", markers, time)
{
    protected override long Writes => records.Writes + donations.Writes;

    public async Task<MemberOverview> ReadOverviewAsync(CancellationToken cancellation)
    {
        var totals = await ReadAsync(cancellation);
        return totals.Figures with
        {
            Unpaid = await ReportAsync(totals.UnpaidIds),
            Unknown = await ReportAsync(totals.UnknownIds),
            Pending = await hints.CountAsync(new() { IsScan = true }, cancellation),
            HasStripe = stripe.IsConfigured,
            IsOnHold = await hold.IsOnAsync(cancellation),
        };
    }

    protected override async Task<(MemberTotals Totals, long Records)> CountAsync(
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
            .Where(paid => paid is { Status: "active" or "past_due", CancelAt: null } && paid.GetEnd() > now)
            .ToLookup(paid => paid.Tier is not null, paid => (paid.Price, paid.PeriodsPerYear / 12));
        var given = await donations.ScanAsync(cancellation);
        var figures = new MemberOverview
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
            Unpaid = [],
            Unknown = [],
        };
        var unpaid = ListFirst(member => member.Subscriptions.Any(paid => paid.Status == "unpaid"));
        var unknown = ListFirst(member => member.IsUnknownAtStripe);
        return (new(figures, unpaid, unknown), accounts + given.Count);

        List<string> ListFirst(Func<Member, bool> matches) =>
            [.. supporters.Where(matches).Take(AudienceClient.PageSize).Select(member => member.Id)];
    }

    private static List<Money> Sum(IEnumerable<(Money Money, double Weight)> amounts) =>
        [
            .. amounts
                .GroupBy(one => one.Money.Currency, one => one.Money.Amount * one.Weight)
                .Select(same => new Money((long)Math.Round(same.Sum()), same.Key))
                .OrderBy(sum => sum.Currency, StringComparer.Ordinal),
        ];

    private async Task<List<MemberReport>> ReportAsync(List<string> ids)
    {
        var found = await records.ListAsync(new(Member.ById.In(ids)), default);
        var reports = await Task.WhenAll(found.Select(members.ReportAsync));
        return [.. reports.OfType<MemberReport>()];
    }
}
