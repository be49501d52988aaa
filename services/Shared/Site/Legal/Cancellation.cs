using Broadsheet.Contracts;

namespace Broadsheet.Site.Legal;

/// <summary>A cancellation that a member has made on the site.</summary>
/// <param name="SubscriptionId">Id of the subscription at Stripe.</param>
/// <param name="Tier">Id of its tier; absent for a recurring donation.</param>
/// <param name="Time">Time at which the site received it.</param>
/// <param name="End">Time at which the subscription ends; only an expectation while it is pending.</param>
public sealed record Cancellation(string SubscriptionId, string? Tier, DateTimeOffset Time, DateTimeOffset End)
    : ExtensibleRecord
{
    /// <summary>Id of the subscription's customer at Stripe.</summary>
    public string Customer { get; init; } = "";

    /// <summary>Whether Stripe has yet to accept it.</summary>
    public bool IsPending { get; init; }

    /// <summary>Whether it had to wait and then found a later period, for which Stripe may have charged.</summary>
    public bool IsLate { get; init; }
}
