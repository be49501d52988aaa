using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>The collection of subscriptions, by the id of their source.</summary>
internal static class SubscriptionStore
{
    public static readonly DocumentSchema<Subscription> Schema = new(
        "subscriptions",
        [Subscription.ByToken],
        [Subscription.ByNextRequest]
    )
    {
        Holds = HeldData.None,
    };

    public static async Task<Subscription?> FindByTokenAsync(
        this DocumentCollection<Subscription> store,
        string token,
        CancellationToken cancellation
    ) => (await store.ListAsync(new(Subscription.ByToken.Is(token)), cancellation)).SingleOrDefault();

    /// <summary>Subscriptions whose hub must be asked now.</summary>
    public static Task<IReadOnlyList<Subscription>> ListDueAsync(
        this DocumentCollection<Subscription> store,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        store.ListAsync(
            new(Subscription.ByNextRequest.AtMost(now)) { OrderBy = Subscription.ByNextRequest },
            cancellation
        );
}
