using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Bench.Growth;

/// <summary>Copies the documents of articles in a site's MongoDB databases.</summary>
internal static class MongoSeeder
{
    public static async Task SeedAsync(string connection, int days)
    {
        var readModel = MongoDatabase.Open(connection, "rendering");
        var names = await (await readModel.ListCollectionNamesAsync()).ToListAsync();
        await Task.WhenAll(
            CopyAsync(MongoDatabase.Open(connection, "storage"), "articles", days),
            CopyAsync(MongoDatabase.Open(connection, "ingestion"), "receipts", days),
            CopyAsync(readModel, names.Single(name => name.StartsWith("articles", StringComparison.Ordinal)), days)
        );
        // Rendering counts each list once again.
        foreach (var name in names.Where(name => name.StartsWith("states", StringComparison.Ordinal)))
            await readModel.DropCollectionAsync(name);
    }

    private static async Task CopyAsync(IMongoDatabase database, string name, int days)
    {
        var collection = database.GetCollection<BsonDocument>(name).WithWriteConcern(WriteConcern.W1);
        var originals = await collection.Find(new BsonDocument()).ToListAsync();
        for (var age = days - 1; age > 0; age--)
        {
            var day = new EarlierDay(age);
            await collection.InsertManyAsync(
                originals.Select(document => Shift(document, document["_id"].AsString, day).AsBsonDocument),
                new InsertManyOptions { IsOrdered = false }
            );
            day.ReportProgress(collection.CollectionNamespace.FullName);
        }
    }

    private static BsonValue Shift(BsonValue value, string id, EarlierDay day) =>
        value switch
        {
            BsonString text => day.Shift(text.Value, id),
            BsonDateTime time => new BsonDateTime(day.Shift(time.MillisecondsSinceEpoch)),
            BsonArray items => new BsonArray(items.Select(item => Shift(item, id, day))),
            BsonDocument fields => new BsonDocument(
                fields.Select(field => new BsonElement(field.Name, Shift(field.Value, id, day)))
            ),
            _ => value,
        };
}
