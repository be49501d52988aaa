namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>Stores subscriptions: SQLite in one process, MongoDB for many.</summary>
internal interface ISubscriptionStore
{
    /// <summary>All subscriptions.</summary>
    Task<IReadOnlyList<Subscription>> ListAsync(CancellationToken cancellation);

    /// <summary>The subscription to a source.</summary>
    Task<Subscription?> FindAsync(string source, CancellationToken cancellation);

    /// <summary>The subscription with a token.</summary>
    Task<Subscription?> FindByTokenAsync(string token, CancellationToken cancellation);

    /// <summary>Subscriptions whose hub must be asked now.</summary>
    Task<IReadOnlyList<Subscription>> ListDueAsync(DateTimeOffset now, CancellationToken cancellation);

    /// <summary>Adds a subscription, in place of an older one to the same source.</summary>
    Task SetAsync(Subscription subscription, CancellationToken cancellation);

    /// <summary>Changes a subscription. Returns the new state, or null if there is none.</summary>
    Task<Subscription?> ChangeAsync(
        string source,
        Func<Subscription, Subscription> change,
        CancellationToken cancellation
    );

    /// <summary>Removes the subscription to a source.</summary>
    Task RemoveAsync(string source, CancellationToken cancellation);
}
