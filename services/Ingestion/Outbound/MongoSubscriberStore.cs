using System.Collections.Concurrent;
using Broadsheet.Stores;
using MongoDB.Driver;

namespace Broadsheet.Ingestion.Outbound;

/// <summary>Subscribers and deliveries in MongoDB. A document is replaced only if its revision is unchanged.</summary>
internal sealed class MongoSubscriberStore(IMongoDatabase database) : ISubscriberStore
{
    private const int WritesAtOnce = 16;

    private readonly IMongoCollection<Subscriber> subscribers = database
        .GetCollection<Subscriber>("subscribers")
        .WithIndexes(
            new CreateIndexModel<Subscriber>(Builders<Subscriber>.IndexKeys.Ascending(subscriber => subscriber.Tag))
        );

    private readonly IMongoCollection<Delivery> deliveries = database
        .GetCollection<Delivery>("deliveries")
        .WithIndexes(
            new CreateIndexModel<Delivery>(Builders<Delivery>.IndexKeys.Ascending(delivery => delivery.Due)),
            new CreateIndexModel<Delivery>(
                Builders<Delivery>
                    .IndexKeys.Ascending(delivery => delivery.SubscriberId)
                    .Descending(delivery => delivery.Created)
            )
        );

    public async Task<IReadOnlyList<Subscriber>> ListAsync(CancellationToken cancellation) =>
        await subscribers.Find(_ => true).ToListAsync(cancellation);

    public async Task<IReadOnlyList<Subscriber>> ListByTagAsync(
        IReadOnlyCollection<string> tags,
        CancellationToken cancellation
    ) =>
        await subscribers
            .Find(Builders<Subscriber>.Filter.In(subscriber => subscriber.Tag, tags))
            .ToListAsync(cancellation);

    public async Task<IReadOnlyList<Delivery>> ListDeliveriesAfterAsync(
        string id,
        int limit,
        CancellationToken cancellation
    ) =>
        await deliveries
            .Find(Builders<Delivery>.Filter.Gt(delivery => delivery.Id, id))
            .SortBy(delivery => delivery.Id)
            .Limit(limit)
            .ToListAsync(cancellation);

    public Task<long> CountAsync(CancellationToken cancellation) =>
        subscribers.EstimatedDocumentCountAsync(cancellationToken: cancellation);

    public async Task<Subscriber?> FindAsync(string id, CancellationToken cancellation) =>
        await subscribers.Find(subscriber => subscriber.Id == id).SingleOrDefaultAsync(cancellation);

    public Task SetAsync(Subscriber subscriber, CancellationToken cancellation) =>
        subscribers.ReplaceOneAsync(
            stored => stored.Id == subscriber.Id,
            subscriber,
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );

    public Task<Subscriber?> ChangeAsync(
        string id,
        Func<Subscriber, Subscriber> change,
        CancellationToken cancellation
    ) =>
        subscribers.ChangeAsync(
            subscriber => subscriber.Id == id,
            before => change(before) with { Revision = before.Revision + 1 },
            before => stored => stored.Id == id && stored.Revision == before.Revision,
            cancellation
        );

    public async Task RemoveAsync(string id, CancellationToken cancellation)
    {
        await subscribers.DeleteOneAsync(subscriber => subscriber.Id == id, cancellation);
        await deliveries.DeleteManyAsync(delivery => delivery.SubscriberId == id, cancellation);
    }

    public Task AddDeliveriesAsync(IReadOnlyList<Delivery> added, CancellationToken cancellation) =>
        Parallel.ForEachAsync(
            added,
            new ParallelOptions { MaxDegreeOfParallelism = WritesAtOnce, CancellationToken = cancellation },
            async (delivery, stopping) =>
            {
                // Looks first, because an insert that fails throws an exception.
                var exists =
                    await deliveries.CountDocumentsAsync(
                        stored => stored.Id == delivery.Id,
                        cancellationToken: stopping
                    ) > 0;
                if (!exists && await deliveries.TryInsertAsync(delivery, stopping))
                    return;
                if (delivery.Changes > 0)
                    await ChangeDeliveryAsync(delivery.Id, known => known.AddChanges(delivery), stopping);
            }
        );

    public async Task<IReadOnlyList<Delivery>> TakeDueAsync(
        bool isSlow,
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        CancellationToken cancellation
    )
    {
        // Not "equal to false": deliveries of earlier versions do not have the member.
        var lane = Builders<Delivery>.Filter;
        var due = await deliveries
            .Find(
                lane.Lte(delivery => delivery.Due, now)
                    & (isSlow ? lane.Eq(delivery => delivery.IsSlow, true) : lane.Ne(delivery => delivery.IsSlow, true))
            )
            .SortBy(delivery => delivery.Due)
            .Limit(limit)
            .ToListAsync(cancellation);
        var claimed = new ConcurrentBag<Delivery>();
        await Parallel.ForEachAsync(
            due,
            new ParallelOptions { MaxDegreeOfParallelism = WritesAtOnce, CancellationToken = cancellation },
            async (delivery, stopping) =>
            {
                // Each delivery is taken by one process only.
                var replaced = await deliveries.ReplaceOneAsync(
                    stored => stored.Id == delivery.Id && stored.Revision == delivery.Revision,
                    delivery with
                    {
                        Due = until,
                        Revision = delivery.Revision + 1,
                    },
                    cancellationToken: stopping
                );
                if (replaced.MatchedCount == 1)
                    claimed.Add(delivery);
            }
        );
        return [.. claimed];
    }

    public async Task<IReadOnlyList<Delivery>> ListDeliveriesByPrefixAsync(
        string prefix,
        CancellationToken cancellation
    ) =>
        await deliveries
            .Find(
                Builders<Delivery>.Filter.Gte(delivery => delivery.Id, prefix)
                    & Builders<Delivery>.Filter.Lt(delivery => delivery.Id, prefix + "~")
            )
            .ToListAsync(cancellation);

    public Task<Delivery?> ChangeDeliveryAsync(
        string id,
        Func<Delivery, Delivery> change,
        CancellationToken cancellation
    ) =>
        deliveries.ChangeAsync(
            delivery => delivery.Id == id,
            before => change(before) with { Revision = before.Revision + 1 },
            before => stored => stored.Id == id && stored.Revision == before.Revision,
            cancellation
        );

    public async Task<IReadOnlyList<Delivery>> ListDeliveriesAsync(
        string subscriber,
        int limit,
        CancellationToken cancellation
    ) =>
        await deliveries
            .Find(delivery => delivery.SubscriberId == subscriber && (delivery.Type == null || delivery.Body != null))
            .SortByDescending(delivery => delivery.Created)
            .ThenBy(delivery => delivery.Id)
            .Limit(limit)
            .ToListAsync(cancellation);

    public Task RemoveOldDeliveriesAsync(DateTimeOffset before, CancellationToken cancellation) =>
        deliveries.DeleteManyAsync(
            delivery => delivery.Due == null && delivery.Created < before && delivery.MessageId != null,
            cancellation
        );
}
