using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Payments;

/// <summary>A note that something may have changed at Stripe. The reconciliation makes up for a lost one.</summary>
/// <param name="Id">Id of a customer or a payment.</param>
/// <param name="Nonce">Tells it from a later hint that arrives during the fetch.</param>
/// <param name="Due">Time of the next attempt.</param>
internal sealed record StripeHint(string Id, string Nonce, DateTimeOffset Due) : IDocument
{
    public static readonly DocumentSchema<StripeHint> Schema = new("hints", [nameof(Due)])
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };
}
