using Broadsheet.Site.Members;

namespace Broadsheet.Audience.Payments;

/// <summary>The thing that a reader is about to pay for.</summary>
/// <param name="Name">Its name on Stripe's page and receipts.</param>
/// <param name="Tier">Id of the tier; null for a donation.</param>
/// <param name="Price">The price of one period.</param>
/// <param name="Interval"><c>month</c> or <c>year</c>; null for a single payment.</param>
/// <param name="SuccessPath">The page to return to after paying.</param>
/// <param name="CancelPath">The page to return to otherwise.</param>
internal sealed record CheckoutOrder(
    string Name,
    string? Tier,
    Money Price,
    string? Interval,
    string SuccessPath,
    string CancelPath
);
