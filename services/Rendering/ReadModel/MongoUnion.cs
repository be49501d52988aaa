using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>Runs several pipelines as one query. Each still uses its own part of an index.</summary>
internal static class MongoUnion
{
    /// <summary>The documents of all pipelines, of which there must be at least one.</summary>
    public static async Task<List<BsonDocument>> AggregateAllAsync<T>(
        this IMongoCollection<T> collection,
        IReadOnlyList<BsonDocument[]> pipelines,
        CancellationToken cancellation
    )
    {
        var name = collection.CollectionNamespace.CollectionName;
        var others = pipelines
            .Skip(1)
            .Select(steps => new BsonDocument { ["coll"] = name, ["pipeline"] = new BsonArray(steps) })
            .Select(union => new BsonDocument("$unionWith", union));
        BsonDocument[] all = [.. pipelines[0], .. others];
        using var cursor = await collection.AggregateAsync<BsonDocument>(all, cancellationToken: cancellation);
        return await cursor.ToListAsync(cancellation);
    }
}
