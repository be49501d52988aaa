using Broadsheet.Audience.Members;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Payments;

/// <summary>Decides whether an order may go to Stripe, as a pure function. A member has one membership.</summary>
internal static class SaleDecision
{
    /// <summary>The reason against it; null if it is to begin a subscription, or to change the membership.</summary>
    public static AccountNotice? FindRefusal(Member member, CheckoutOrder order, DateTimeOffset now)
    {
        if (order.Plan is not { } plan)
        {
            // A donor who has cancelled may donate another amount at once.
            var isDonor = member.Subscriptions.Any(paid =>
                paid is { Tier: null, CancelAt: null } && !paid.IsLapsed(now)
            );
            return isDonor ? AccountNotice.Subscribed : null;
        }
        var isGranted = member
            .ListGrants(now)
            .Exists(grant => grant.Tier == plan.Tier.Id && grant.Origin != GrantOrigin.Stripe);
        return member.FindMembership(now) switch
        {
            null when MemberAudit.HasUnmatchedPayment(member, now) => AccountNotice.Unmatched,
            _ when member.Subscriptions.Any(paid => plan.Matches(paid) && !paid.IsOverdue(now)) =>
                AccountNotice.PlanHeld,
            // Stripe would credit time that has not been paid for.
            { } current when current.IsOverdue(now) || current.PayBy is not null || current.IsCollectionPaused =>
                AccountNotice.CannotChange,
            { } current when current.Price.Currency != plan.Price.Currency => AccountNotice.OtherCurrency,
            // The publisher may have waived that invoice, and the old price may be the better one.
            null when !order.IsConfirmed && member.Subscriptions.Any(paid => paid.LastPaid is not null) =>
                AccountNotice.EndsEarlier,
            _ when isGranted && !order.IsConfirmed => AccountNotice.TierHeld,
            _ => null,
        };
    }
}
