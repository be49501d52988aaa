using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Members;

/// <summary>Finds the discrepancies of a member, as a pure function.</summary>
internal static class MemberAudit
{
    public static IEnumerable<Discrepancy> List(Member member, DateTimeOffset now) =>
        ListOfSubscriptions(member, now)
            .Concat(ListOfCancellations(member))
            .Concat(member.Findings.Where(finding => IsOpen(finding, member)).Select(Classify))
            .Where(found => !member.Dismissed.Contains(found.GetKey()));

    /// <summary>Whether the member may be paying for a tier through an unknown product or another account.</summary>
    public static bool HasUnmatchedPayment(Member member, DateTimeOffset now) =>
        List(member, now)
            .Any(found =>
                found.Kind == DiscrepancyKind.OtherAccount
                || (member.ClaimedTier is not null && found is { Kind: DiscrepancyKind.UnlistedProduct, Until: null })
            );

    private static IEnumerable<Discrepancy> ListOfSubscriptions(Member member, DateTimeOffset now)
    {
        var all = member
            .Subscriptions.Select(paid => paid with { Customer = paid.Customer ?? member.CustomerId })
            .ToList();
        var renewing = all.FindAll(paid => paid is { Tier: not null, CancelAt: null, Price.Amount: > 0 });
        foreach (var paid in all)
        {
            if (renewing.Count > 1 && renewing.Contains(paid))
                yield return Discrepancy.Create(DiscrepancyKind.PayingTwice, paid);
            if (paid.UnknownState is { } state)
                yield return Discrepancy.Create(DiscrepancyKind.UnknownState, paid) with
                {
                    UnknownState = state,
                };
            else if (paid.IsCollectionPaused || paid.Status == "paused")
                yield return Discrepancy.Create(DiscrepancyKind.Paused, paid);
            else if (paid.IsOverdue(now))
                yield return Discrepancy.Create(DiscrepancyKind.Overdue, paid) with
                {
                    Tier = paid.ListGrants().MaxBy(grant => grant.End)?.Tier ?? paid.Tier,
                    Until = paid.ListGrants().Max(grant => grant.End),
                };
        }
    }

    private static IEnumerable<Discrepancy> ListOfCancellations(Member member)
    {
        foreach (var cancellation in member.Cancellations.Where(known => known.IsPending || known.IsLate))
        {
            var kind = cancellation.IsPending ? DiscrepancyKind.CancellationPending : DiscrepancyKind.CancellationLate;
            yield return new(kind, cancellation.Customer)
            {
                Subscription = cancellation.SubscriptionId,
                Tier = cancellation.Tier,
                Until = cancellation.End,
            };
        }
    }

    private static Discrepancy Classify(Discrepancy finding) =>
        finding.UnknownState is null ? finding : finding with { Kind = DiscrepancyKind.UnknownState };

    // Giving the tier is the remedy for these two.
    private static bool IsOpen(Discrepancy finding, Member member) =>
        finding.Kind is not (DiscrepancyKind.EndedEarly or DiscrepancyKind.NoSubscription)
        || !member.Grants.Any(grant => grant.Tier == finding.Tier && !(grant.End < finding.Until));
}
