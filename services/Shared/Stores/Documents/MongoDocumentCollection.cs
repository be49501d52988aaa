using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Hosting.Backup;
using Broadsheet.Stores.Backup;
using MongoDB.Bson;
using MongoDB.Bson.Serialization;
using MongoDB.Driver;

namespace Broadsheet.Stores.Documents;

/// <summary>A MongoDB collection. A document is replaced only while it has the revision that was read.</summary>
public sealed class MongoDocumentCollection<T> : DocumentCollection<T>
    where T : class, IDocument
{
    private const string Revision = "revision";

    private readonly IMongoCollection<BsonDocument> documents;

    /// <summary>Opens the collection, and creates its indexes in the background.</summary>
    public MongoDocumentCollection(IMongoDatabase database, DocumentSchema<T> schema)
    {
        documents = database.GetCollection<BsonDocument>(schema.Name);
        Journal = schema.IsJournaled ? new MongoWriteJournal(database, (schema.Name, schema.Name)) : null;
        // Later fields descend, as in the indexes that earlier releases created.
        foreach (var index in schema.Indexes)
            documents.WithIndexes(new CreateIndexModel<BsonDocument>(new BsonDocument(index.Select(ToKey))));

        static BsonElement ToKey(string property, int at) => new(ToField(property), at == 0 ? 1 : -1);
    }

    public override async Task<IReadOnlyList<T>> ListAsync(DocumentQuery query, CancellationToken cancellation)
    {
        var order = new BsonDocument(ToField(query.OrderBy), query.IsDescending ? -1 : 1).Merge(new("_id", 1));
        return await documents.Find(ToFilter(query)).Sort(order).Limit(query.Limit).As<T>().ToListAsync(cancellation);
    }

    public override Task<long> CountAsync(DocumentQuery query, CancellationToken cancellation) =>
        documents.CountDocumentsAsync(ToFilter(query), cancellationToken: cancellation);

    public override async Task<T?> UpsertAsync(string id, Func<T?, T?> change, CancellationToken cancellation)
    {
        while (true)
        {
            var stored = await documents.Find(new BsonDocument("_id", id)).SingleOrDefaultAsync(cancellation);
            var known = stored is null ? null : BsonSerializer.Deserialize<T>(stored);
            if (change(known) is not { } next || ReferenceEquals(next, known))
                return known;
            if (await TryWriteAsync(stored, next.ToBsonDocument(), cancellation))
                return next;
        }
    }

    public override async Task RemoveAsync(DocumentQuery query, CancellationToken cancellation)
    {
        if ((await documents.DeleteManyAsync(ToFilter(query), cancellation)).DeletedCount > 0 && Journal is not null)
            await Journal.NoteRemovalAsync(documents.CollectionNamespace.CollectionName, CancellationToken.None);
    }

    private async Task<bool> TryWriteAsync(BsonDocument? stored, BsonDocument next, CancellationToken cancellation)
    {
        if (Journal is not null)
            next[MongoWriteJournal.Field] = MongoWriteJournal.Unstamped;
        // Revisions start at random, so that a change of a removed record cannot hit a new one with the same id.
        if (stored is null)
            return await documents.TryInsertAsync(next.Merge(new(Revision, (long)Random.Shared.Next())), cancellation);
        next[Revision] = stored[Revision].ToInt64() + 1;
        var unchanged = new BsonDocument { ["_id"] = stored["_id"], [Revision] = stored[Revision] };
        return (await documents.ReplaceOneAsync(unchanged, next, cancellationToken: cancellation)).MatchedCount == 1;
    }

    private static FilterDefinition<BsonDocument> ToFilter(DocumentQuery query) =>
        query.Conditions.Aggregate(FilterDefinition<BsonDocument>.Empty, (all, one) =>
            all & new BsonDocument(ToField(one.Property), ToCondition(one.Comparison, one.Value))
        );

    private static BsonDocument ToCondition(Comparison comparison, object? value) =>
        comparison == Comparison.Contains
            ? new("$regex", Regex.Escape((string)value!))
            : new(
                comparison switch
                {
                    Comparison.Equal => "$eq",
                    Comparison.NotEqual => "$ne",
                    Comparison.Less => "$lt",
                    Comparison.AtMost => "$lte",
                    Comparison.Greater => "$gt",
                    Comparison.AtLeast => "$gte",
                    _ => "$in",
                },
                BsonValue.Create(
                    value switch
                    {
                        DateTimeOffset time => time.UtcDateTime,
                        Enum name => name.ToString(),
                        _ => value,
                    }
                )
            );

    private static string ToField(string property) =>
        property == nameof(IDocument.Id) ? "_id" : JsonNamingPolicy.CamelCase.ConvertName(property);
}
