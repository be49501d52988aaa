using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Stores;
using MongoDB.Driver;

namespace Broadsheet.Admin.Removals;

/// <summary>Pending purges in MongoDB.</summary>
internal sealed class MongoPurgeStore(IMongoDatabase database) : IPurgeStore
{
    private const string LeaseId = "cdn";
    private static readonly FilterDefinitionBuilder<PendingPurge> Filter = Builders<PendingPurge>.Filter;
    private static readonly UpdateDefinitionBuilder<PendingPurge> Update = Builders<PendingPurge>.Update;

    private readonly IMongoCollection<LeaseDocument> leases = database.GetCollection<LeaseDocument>("purgeLease");
    private readonly IMongoCollection<PendingPurge> pending = database
        .GetCollection<PendingPurge>("purges")
        .WithIndexes(
            new CreateIndexModel<PendingPurge>(
                Builders<PendingPurge>
                    .IndexKeys.Ascending(purge => purge.IsRejected)
                    .Descending(purge => purge.IsUrgent)
                    .Ascending(purge => purge.Queued)
            )
        );

    private sealed record LeaseDocument(string Id, PurgeLease Lease);

    public Task AddAsync(IReadOnlyList<PendingPurge> purges, CancellationToken cancellation) =>
        pending.BulkWriteAsync(
            purges.Select(added => new UpdateOneModel<PendingPurge>(
                Filter.Eq(purge => purge.Id, added.Id),
                Update
                    .Set(purge => purge.Stamp, added.Stamp)
                    .Max(purge => purge.IsUrgent, added.IsUrgent)
                    .Max(purge => purge.Version, added.Version)
                    .SetOnInsert(purge => purge.Queued, added.Queued)
                    .SetOnInsert(purge => purge.IsRejected, false)
            )
            {
                IsUpsert = true,
            }),
            cancellationToken: cancellation
        );

    public async Task<IReadOnlyList<PendingPurge>> ListAsync(
        bool isRejected,
        int limit,
        CancellationToken cancellation
    ) =>
        await pending
            .Find(Filter.Eq(purge => purge.IsRejected, isRejected))
            .SortByDescending(purge => purge.IsUrgent)
            .ThenBy(purge => purge.Queued)
            .Limit(limit)
            .ToListAsync(cancellation);

    public async Task SettleAsync(
        IReadOnlyList<PendingPurge> purges,
        bool isRejected,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var sent = Filter.In(purge => purge.Id, purges.Select(purge => purge.Id));
        if (!isRejected)
            await pending.DeleteManyAsync(
                sent & Filter.In(purge => purge.Stamp, purges.Select(purge => purge.Stamp)),
                cancellation
            );
        await pending.UpdateManyAsync(
            sent,
            Update.Set(purge => purge.Queued, now).Set(purge => purge.IsRejected, isRejected),
            cancellationToken: cancellation
        );
    }

    public async Task<PurgeLease?> FindLeaseAsync(CancellationToken cancellation) =>
        (await leases.Find(stored => stored.Id == LeaseId).SingleOrDefaultAsync(cancellation))?.Lease;

    public async Task<bool> TrySaveAsync(PurgeLease lease, CancellationToken cancellation)
    {
        var document = new LeaseDocument(LeaseId, lease);
        if (lease.Revision == 1)
            return await leases.TryInsertAsync(document, cancellation);
        var replaced = await leases.ReplaceOneAsync(
            stored => stored.Id == LeaseId && stored.Lease.Revision == lease.Revision - 1,
            document,
            cancellationToken: cancellation
        );
        return replaced.MatchedCount == 1;
    }
}
