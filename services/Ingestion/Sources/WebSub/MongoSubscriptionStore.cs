using Broadsheet.Stores;
using MongoDB.Driver;

namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>
/// Subscriptions in MongoDB. A write succeeds only if the document still has the revision that was read.
/// </summary>
internal sealed class MongoSubscriptionStore(IMongoDatabase database) : ISubscriptionStore
{
    private readonly IMongoCollection<Subscription> subscriptions = database
        .GetCollection<Subscription>("subscriptions")
        .WithIndexes(
            new CreateIndexModel<Subscription>(
                Builders<Subscription>.IndexKeys.Ascending(subscription => subscription.Token)
            ),
            new CreateIndexModel<Subscription>(
                Builders<Subscription>.IndexKeys.Ascending(subscription => subscription.NextRequest)
            )
        );

    public async Task<IReadOnlyList<Subscription>> ListAsync(CancellationToken cancellation) =>
        await subscriptions.Find(_ => true).ToListAsync(cancellation);

    public async Task<Subscription?> FindAsync(string source, CancellationToken cancellation) =>
        await subscriptions.Find(subscription => subscription.Id == source).SingleOrDefaultAsync(cancellation);

    public async Task<Subscription?> FindByTokenAsync(string token, CancellationToken cancellation) =>
        await subscriptions.Find(subscription => subscription.Token == token).FirstOrDefaultAsync(cancellation);

    public async Task<IReadOnlyList<Subscription>> ListDueAsync(DateTimeOffset now, CancellationToken cancellation) =>
        await subscriptions.Find(subscription => subscription.NextRequest <= now).ToListAsync(cancellation);

    public Task SetAsync(Subscription subscription, CancellationToken cancellation) =>
        subscriptions.ReplaceOneAsync(
            stored => stored.Id == subscription.Id,
            subscription,
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );

    public Task<Subscription?> ChangeAsync(
        string source,
        Func<Subscription, Subscription> change,
        CancellationToken cancellation
    ) =>
        subscriptions.ChangeAsync(
            subscription => subscription.Id == source,
            before => change(before) with { Revision = before.Revision + 1 },
            before =>
                stored => stored.Id == source && stored.Revision == before.Revision && stored.Token == before.Token,
            cancellation
        );

    public Task RemoveAsync(string source, CancellationToken cancellation) =>
        subscriptions.DeleteOneAsync(subscription => subscription.Id == source, cancellation);
}
