namespace Broadsheet.Ingestion.Outbound;

/// <summary>Store of subscribers and of the messages to them: SQLite in one process, MongoDB for many.</summary>
internal interface ISubscriberStore
{
    /// <summary>All subscribers.</summary>
    Task<IReadOnlyList<Subscriber>> ListAsync(CancellationToken cancellation);

    /// <summary>Subscribers with one of the tags.</summary>
    Task<IReadOnlyList<Subscriber>> ListByTagAsync(IReadOnlyCollection<string> tags, CancellationToken cancellation);

    /// <summary>Deliveries with a higher id, in the order of their ids, for backups.</summary>
    Task<IReadOnlyList<Delivery>> ListDeliveriesAfterAsync(string id, int limit, CancellationToken cancellation);

    /// <summary>Number of subscribers.</summary>
    Task<long> CountAsync(CancellationToken cancellation);

    Task<Subscriber?> FindAsync(string id, CancellationToken cancellation);

    /// <summary>Adds a subscriber or replaces the one with its id.</summary>
    Task SetAsync(Subscriber subscriber, CancellationToken cancellation);

    /// <summary>Changes a subscriber as it is now; null if there is none.</summary>
    Task<Subscriber?> ChangeAsync(string id, Func<Subscriber, Subscriber> change, CancellationToken cancellation);

    /// <summary>Removes a subscriber with its deliveries.</summary>
    Task RemoveAsync(string id, CancellationToken cancellation);

    /// <summary>
    /// Adds deliveries. One whose id exists stays as it is; if it has <see cref="Delivery.Changes"/>, these are added
    /// and it becomes due.
    /// </summary>
    Task AddDeliveriesAsync(IReadOnlyList<Delivery> deliveries, CancellationToken cancellation);

    /// <summary>
    /// Takes deliveries that are due, either slow ones or the others (<see cref="Delivery.IsSlow"/>). Each becomes due
    /// again at <paramref name="until"/>, in case this process ends before it has recorded the attempt.
    /// </summary>
    Task<IReadOnlyList<Delivery>> TakeDueAsync(
        bool isSlow,
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Changes a delivery as it is now; null if there is none.</summary>
    Task<Delivery?> ChangeDeliveryAsync(string id, Func<Delivery, Delivery> change, CancellationToken cancellation);

    /// <summary>Deliveries whose id begins with a prefix, markers included.</summary>
    Task<IReadOnlyList<Delivery>> ListDeliveriesByPrefixAsync(string prefix, CancellationToken cancellation);

    /// <summary>Deliveries to a subscriber, newest first, without markers (<see cref="Delivery.Body"/>).</summary>
    Task<IReadOnlyList<Delivery>> ListDeliveriesAsync(string subscriber, int limit, CancellationToken cancellation);

    /// <summary>Removes webhooks' messages that are older and not due.</summary>
    Task RemoveOldDeliveriesAsync(DateTimeOffset before, CancellationToken cancellation);
}
