using Broadsheet.Stores;
using MongoDB.Driver;

namespace Broadsheet.Ingestion.Admin.Mirrors;

/// <summary>
/// States of mirrors in MongoDB: one document. A write succeeds only if the document still has the revision that was
/// read.
/// </summary>
internal sealed class MongoMirrorStore(IMongoDatabase database) : IMirrorStore
{
    private readonly IMongoCollection<MirrorRecord> mirrors = database.GetCollection<MirrorRecord>("mirrors");

    public async Task<MirrorSnapshot> ReadSnapshotAsync(CancellationToken cancellation) =>
        (await FindOrMakeAsync(cancellation)).States();

    public async Task<MirrorSnapshot> ChangeAsync(
        string host,
        Func<MirrorState, MirrorState> change,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            var before = await FindOrMakeAsync(cancellation);
            var after = before.With(host, change);
            if (after == before)
                return before.States();
            var replaced = await mirrors.ReplaceOneAsync(
                stored => stored.Id == before.Id && stored.Revision == before.Revision,
                after,
                cancellationToken: cancellation
            );
            if (replaced.MatchedCount == 1)
                return after.States();
        }
    }

    private async Task<MirrorRecord> FindOrMakeAsync(CancellationToken cancellation)
    {
        while (true)
        {
            if (
                await mirrors.Find(stored => stored.Id == MirrorRecord.OnlyId).SingleOrDefaultAsync(cancellation) is
                { } found
            )
                return found;
            // If another process has created the document meanwhile, that one is read.
            await mirrors.TryInsertAsync(MirrorRecord.Create(), cancellation);
        }
    }
}
