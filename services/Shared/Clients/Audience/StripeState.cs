using Broadsheet.Contracts;

namespace Broadsheet.Clients.Audience;

/// <summary>The site's connection to Stripe, without its secrets.</summary>
/// <param name="Mode"><c>live</c> or <c>test</c>; null if Stripe is not connected.</param>
/// <param name="IsSetByOperator">Whether settings give the key, so that administrators cannot change it.</param>
/// <param name="HasKey">False also after a restore.</param>
/// <param name="HasWebhook">Whether the site has the signing secret of a webhook endpoint.</param>
/// <param name="Events">The events that such an endpoint must send.</param>
/// <param name="Advice">The faults of the account's setup, in English; null if none is known.</param>
public sealed record StripeState(
    string? Mode,
    bool IsSetByOperator,
    bool HasKey,
    bool HasWebhook,
    IReadOnlyList<string> Events,
    string? Advice
)
{
    /// <summary>The same faults with their codes, and a failure of the requests to Stripe.</summary>
    public IReadOnlyList<Finding> Findings { get; init; } = [];
}
