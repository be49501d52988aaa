using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Payments;

/// <summary>The page at Stripe to which a reader goes next, or the reason why there is none.</summary>
internal sealed record SaleOutcome(string? Url, AccountNotice? Refusal = null);
