using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Webhooks;

/// <summary>Store of subscribers and of the messages to them.</summary>
internal sealed class SubscriberStore(
    DocumentCollection<Subscriber> subscribers,
    DocumentCollection<Delivery> deliveries
)
{
    public static readonly DocumentSchema<Subscriber> SubscriberSchema = new("subscribers", [Subscriber.ByTag])
    {
        Holds = HeldData.None,
    };

    public static readonly DocumentSchema<Delivery> DeliverySchema = new(
        "deliveries",
        [Delivery.BySubscriberId, Delivery.ByCreated],
        [Delivery.ByDue]
    )
    {
        Retry = new(time => new(Delivery.ByDue.GreaterThan(time)), DeliveryRetries.MakeDue),
        Holds = HeldData.Article,
        // A webhook's message that this site has delivered or cancelled meanwhile is not sent again.
        Merge = (known, restored) =>
            restored is { MessageId: not null, Due: not null }
            && (known.IsSuperseded || known.Accepted >= restored.Created)
                ? known
                : restored,
    };

    public DocumentCollection<Subscriber> Subscribers => subscribers;

    public DocumentCollection<Delivery> Deliveries => deliveries;

    /// <summary>Subscribers with one of the tags.</summary>
    public Task<IReadOnlyList<Subscriber>> ListByTagAsync(IEnumerable<string> tags, CancellationToken cancellation) =>
        subscribers.ListAsync(new(Subscriber.ByTag.In(tags)), cancellation);

    /// <summary>The article's URL in the latest message that has one.</summary>
    public async Task<Uri?> FindAnnouncedUrlAsync(CancellationToken cancellation)
    {
        DocumentQuery<Delivery> latest = new(Delivery.ByBody.IsNot(null))
        {
            OrderBy = Delivery.ByCreated,
            IsDescending = true,
            Limit = 100,
            IsScan = true,
        };
        var bodies = (await deliveries.ListAsync(latest, cancellation)).Select(delivery => delivery.Body);
        return await AddressEvidence.FindAnnouncedUrlAsync(bodies.ToAsyncEnumerable());
    }

    /// <summary>Removes a subscriber with its deliveries.</summary>
    public async Task RemoveAsync(string id, CancellationToken cancellation)
    {
        await subscribers.RemoveAsync(id, cancellation);
        await deliveries.RemoveAsync(Delivery.BySubscriberId.Is(id), cancellation);
    }

    /// <summary>
    /// Adds deliveries. One whose id exists stays as it is; if it has <see cref="Delivery.Changes"/>, these are added
    /// and it becomes due.
    /// </summary>
    public Task AddDeliveriesAsync(IReadOnlyList<Delivery> added, CancellationToken cancellation) =>
        Parallel.ForEachAsync(added, InBatches(cancellation), async (delivery, stopping) =>
            await deliveries.UpsertAsync(
                delivery.Id,
                known => (delivery.Changes > 0 ? known?.AddChanges(delivery) : known) ?? delivery,
                stopping
            )
        );

    /// <summary>
    /// Takes deliveries that are due, either slow ones or the others (<see cref="Delivery.IsSlow"/>). Each becomes due
    /// again at <paramref name="until"/>, in case this process ends before it has recorded the attempt.
    /// </summary>
    public async Task<IReadOnlyList<Delivery>> TakeDueAsync(
        bool isSlow,
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        CancellationToken cancellation
    )
    {
        // Not "equal to false": deliveries of earlier releases do not have the field.
        var query = new DocumentQuery<Delivery>(
            Delivery.ByDue.AtMost(now),
            isSlow ? Delivery.ByIsSlow.Is(true) : Delivery.ByIsSlow.IsNot(true)
        );
        var due = await deliveries.ListAsync(query with { OrderBy = Delivery.ByDue, Limit = limit }, cancellation);
        var taken = new ConcurrentDictionary<string, Delivery?>();
        await Parallel.ForEachAsync(due, InBatches(cancellation), async (listed, stopping) =>
            await deliveries.UpsertAsync(listed.Id, known => Take(listed.Id, known), stopping)
        );
        return [.. due.Select(listed => taken[listed.Id]).OfType<Delivery>()];

        // Another process may have taken it since it was listed.
        Delivery? Take(string id, Delivery? known) =>
            (taken[id] = known?.Due <= now ? known : null) is { } free ? free with { Due = until } : known;
    }

    /// <summary>Makes the deliveries due again that were taken until a time and have no recorded attempt.</summary>
    public async Task ReleaseAsync(DateTimeOffset until, DateTimeOffset now, CancellationToken cancellation) =>
        await Parallel.ForEachAsync(
            await deliveries.ListAsync(new(Delivery.ByDue.Is(until)), cancellation),
            InBatches(cancellation),
            async (taken, stopping) =>
                await deliveries.ChangeAsync(
                    taken.Id,
                    known => known.Due == until ? known with { Due = now } : known,
                    stopping
                )
        );

    /// <summary>Deliveries whose id begins with a prefix, markers included.</summary>
    public Task<IReadOnlyList<Delivery>> ListDeliveriesByPrefixAsync(string prefix, CancellationToken cancellation) =>
        deliveries.ListAsync(new(Delivery.ById.AtLeast(prefix), Delivery.ById.LessThan(prefix + "~")), cancellation);

    /// <summary>Deliveries to a subscriber, newest first, without markers (<see cref="Delivery.Body"/>).</summary>
    public async Task<IReadOnlyList<Delivery>> ListDeliveriesAsync(string id, int limit, CancellationToken cancellation)
    {
        if (await deliveries.FindAsync(id, cancellation) is { } feed)
            return [feed];
        var query = new DocumentQuery<Delivery>(Delivery.BySubscriberId.Is(id), Delivery.ByBody.IsNot(null));
        return await deliveries.ListAsync(
            query with
            {
                OrderBy = Delivery.ByCreated,
                IsDescending = true,
                Limit = limit,
            },
            cancellation
        );
    }

    /// <summary>A webhook's messages after a place, the newest first.</summary>
    public async Task<List<Delivery>> ListDeliveriesAfterAsync(string id, TimePosition? after, int limit)
    {
        var query = new DocumentQuery<Delivery>(Delivery.BySubscriberId.Is(id), Delivery.ByBody.IsNot(null))
        {
            Limit = limit,
        };
        return await TimePosition
            .ReadNewestAsync(deliveries, query, Delivery.ByCreated, Locate, after)
            .Take(limit)
            .ToListAsync();
    }

    public static TimePosition Locate(Delivery delivery) => new(delivery.Created, delivery.Id);

    /// <summary>Removes webhooks' messages that are older and not due.</summary>
    public Task RemoveOldDeliveriesAsync(DateTimeOffset before, CancellationToken cancellation) =>
        deliveries.RemoveAsync(
            new DocumentQuery<Delivery>(
                Delivery.ByDue.Is(null),
                Delivery.ByCreated.LessThan(before),
                Delivery.ByMessageId.IsNot(null)
            ),
            cancellation
        );

    // SQLite commits concurrent writes together.
    private static ParallelOptions InBatches(CancellationToken cancellation) =>
        new() { MaxDegreeOfParallelism = 64, CancellationToken = cancellation };
}
