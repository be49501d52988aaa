using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>The collection of subscriptions, by the id of their source.</summary>
internal static class SubscriptionStore
{
    public static readonly DocumentSchema<Subscription> Schema = new("subscriptions", [Token], [NextRequest])
    {
        Holds = HeldData.None,
    };

    private const string Token = nameof(Subscription.Token);
    private const string NextRequest = nameof(Subscription.NextRequest);

    public static async Task<Subscription?> FindByTokenAsync(
        this DocumentCollection<Subscription> store,
        string token,
        CancellationToken cancellation
    ) => (await store.ListAsync(new((Token, Comparison.Equal, token)), cancellation)).SingleOrDefault();

    /// <summary>Subscriptions whose hub must be asked now.</summary>
    public static Task<IReadOnlyList<Subscription>> ListDueAsync(
        this DocumentCollection<Subscription> store,
        DateTimeOffset now,
        CancellationToken cancellation
    ) => store.ListAsync(new((NextRequest, Comparison.AtMost, now)) { OrderBy = NextRequest }, cancellation);
}
