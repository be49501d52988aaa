using Broadsheet.Hosting.Backup;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Admin.Backup;

/// <summary>The restore log in MongoDB: one document.</summary>
internal sealed class MongoRestoreLogStore(IMongoDatabase database) : IRestoreLogStore
{
    private readonly IMongoCollection<BsonDocument> log = database.GetCollection<BsonDocument>("restoreLog");

    public async Task<string?> FindAsync(CancellationToken cancellation) =>
        (await log.Find(new BsonDocument("_id", 1)).SingleOrDefaultAsync(cancellation))?["json"].AsString;

    public Task SetAsync(string json, CancellationToken cancellation) =>
        log.ReplaceOneAsync(
            new BsonDocument("_id", 1),
            new BsonDocument("json", json),
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );
}
