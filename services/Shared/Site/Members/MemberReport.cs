using Broadsheet.Site.Legal;

namespace Broadsheet.Site.Members;

/// <summary>A reader's account.</summary>
/// <param name="Id">A random id, which stays when the address changes.</param>
/// <param name="Email">The e-mail address with which the member signs in.</param>
/// <param name="Joined">Time at which the account was created.</param>
/// <param name="Grants">The grants that have not ended.</param>
/// <param name="Subscriptions">The subscriptions at Stripe that have not ended.</param>
/// <param name="StripeCustomer">Id of the customer at Stripe; absent if there is none.</param>
public sealed record MemberReport(
    string Id,
    string Email,
    DateTimeOffset Joined,
    IReadOnlyList<TierGrant> Grants,
    IReadOnlyList<PaidSubscription> Subscriptions,
    string? StripeCustomer
)
{
    /// <summary>Ids of all its customers at Stripe, with <see cref="StripeCustomer"/> first.</summary>
    public IReadOnlyList<string> StripeCustomers { get; init; } = [];

    /// <summary>Its acceptances of the terms.</summary>
    public IReadOnlyList<TermsConsent> TermsConsents { get; init; } = [];

    /// <summary>The cancellations that it has made on the site.</summary>
    public IReadOnlyList<Cancellation> Cancellations { get; init; } = [];
}
