using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Stores.Inventory;

/// <summary>
/// Remembers the databases of a site. Each has a marker in its own collection <c>stores</c> and in that of some others.
/// A database is lost if only the others have its marker, whatever a running process has created in it since.
/// </summary>
internal sealed class MongoInventory(string connection, IEnumerable<PrimaryStore> stores)
{
    // Every site has these, and its user may not be allowed to create another database.
    private static readonly string[] Witnesses = ["ingestion", "storage", "rendering"];

    private readonly Dictionary<string, IMongoDatabase> databases = Witnesses
        .Union(stores.Select(store => store.Name))
        .ToDictionary(name => name, name => MongoDatabase.Open(connection, name));

    private bool isRecorded;

    public string GetName(PrimaryStore store) => databases[store.Name].DatabaseNamespace.DatabaseName;

    public async Task<List<PrimaryStore>> ListLostAsync(CancellationToken cancellation)
    {
        var lost = new List<PrimaryStore>();
        foreach (var store in stores)
        {
            // The own marker is written first and read last, so two first starts cannot mistake each other.
            var hasExisted = isRecorded;
            foreach (var witness in Witnesses)
                hasExisted = hasExisted || await HasMarkerAsync(witness, store, cancellation);
            if (hasExisted && !await HasMarkerAsync(store.Name, store, cancellation))
                lost.Add(store);
        }
        return lost;
    }

    public async Task RecordAsync(CancellationToken cancellation)
    {
        foreach (var store in stores)
        foreach (var database in Witnesses.Prepend(store.Name))
        {
            var marker = new BsonDocument("_id", store.Name);
            var upsert = new ReplaceOptions { IsUpsert = true };
            if (!await HasMarkerAsync(database, store, cancellation))
                await GetMarkers(database).ReplaceOneAsync(marker, marker, upsert, cancellation);
        }
        isRecorded = true;
    }

    /// <summary>The result of https://www.mongodb.com/docs/manual/reference/command/dbStats/.</summary>
    public Task<BsonDocument> ReadStatisticsAsync(PrimaryStore store, CancellationToken cancellation) =>
        databases[store.Name].RunCommandAsync<BsonDocument>(new BsonDocument("dbStats", 1), null, cancellation);

    private Task<bool> HasMarkerAsync(string database, PrimaryStore store, CancellationToken cancellation) =>
        GetMarkers(database).Find(new BsonDocument("_id", store.Name)).AnyAsync(cancellation);

    private IMongoCollection<BsonDocument> GetMarkers(string database) =>
        databases[database].GetCollection<BsonDocument>("stores").WithReadPreference(ReadPreference.Primary);
}
