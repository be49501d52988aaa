using Broadsheet.Stores.Backup;
using MongoDB.Bson;
using MongoDB.Bson.Serialization;
using MongoDB.Driver;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// A MongoDB collection. A document is replaced only while it has the revision that was read. A release writes only the
/// list indexes that it knows, so a missing array marks a document that must be indexed again.
/// </summary>
public sealed class MongoDocumentCollection<T> : DocumentCollection<T>
    where T : class, IDocument
{
    private const string Revision = "revision";

    private static readonly BsonDocument WithoutLists = new(MongoQuery.Lists, 0);

    private readonly IMongoCollection<BsonDocument> documents;

    /// <summary>Opens the collection, and creates its indexes in the background.</summary>
    public MongoDocumentCollection(IMongoDatabase database, DocumentSchema<T> schema)
        : base(schema)
    {
        documents = database.GetCollection<BsonDocument>(schema.Name);
        Journal = schema.IsJournaled ? new MongoWriteJournal(database, (schema.Name, schema.Name)) : null;
        var lists = schema.Lists.Select(index => new BsonDocument(MongoQuery.ToListField(index.Name), 1));
        foreach (var keys in schema.AllIndexes.Select(MongoQuery.ToKeys).Concat(lists))
            documents.WithIndexes(new CreateIndexModel<BsonDocument>(keys));
    }

    private protected override async Task<IReadOnlyList<T>> SelectAsync(
        DocumentQuery<T> query,
        CancellationToken cancellation
    ) =>
        await documents
            .Find(MongoQuery.ToFilter(query))
            .Sort(MongoQuery.ToOrder(query))
            .Limit(query.Limit)
            .Project<T>(WithoutLists)
            .ToListAsync(cancellation);

    private protected override Task<long> SelectCountAsync(DocumentQuery<T> query, CancellationToken cancellation) =>
        documents.CountDocumentsAsync(MongoQuery.ToFilter(query), cancellationToken: cancellation);

    private protected override async Task<Dictionary<string, long>> SelectCountsAsync(
        DocumentQuery<T> query,
        DocumentField<T> field
    )
    {
        var group = new BsonDocument
        {
            ["_id"] = "$" + MongoQuery.ToField(field.Name),
            ["count"] = new BsonDocument("$sum", 1),
        };
        var rows = await documents.Aggregate().Match(MongoQuery.ToFilter(query)).Group(group).ToListAsync();
        return rows.ToDictionary(row => row["_id"].AsString, row => row["count"].ToInt64());
    }

    private protected override async Task<List<string>> SelectIdsAsync(
        ListIndex<T> index,
        string first,
        string last,
        CancellationToken cancellation
    )
    {
        var range = new BsonDocument("$elemMatch", new BsonDocument { ["$gte"] = first, ["$lte"] = last });
        var found = await documents
            .Find(new BsonDocument(MongoQuery.ToListField(index.Name), range))
            .Project(new BsonDocument("_id", 1))
            .Limit(PageSize)
            .ToListAsync(cancellation);
        return found.ConvertAll(document => document["_id"].AsString);
    }

    private protected override async Task<T?> WriteAsync(string id, Func<T?, T?> change, CancellationToken cancellation)
    {
        while (true)
        {
            var stored = await documents
                .Find(new BsonDocument("_id", id))
                .Project(WithoutLists)
                .SingleOrDefaultAsync(cancellation);
            var known = stored is null ? null : BsonSerializer.Deserialize<T>(stored);
            var next = change(known);
            if (next is null || ReferenceEquals(next, known))
                return known;
            if (await TryWriteAsync(stored, next, cancellation))
                return next;
        }
    }

    // A change that has read the earlier document finds another revision, and starts again.
    private protected override Task ReplaceAsync(T record, CancellationToken cancellation) =>
        documents.ReplaceOneAsync(
            new BsonDocument("_id", record.Id),
            ToDocument(record).Set(Revision, CreateRevision()),
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );

    // The state of the mirrors has a revision of its own, which its first write keeps.
    private protected override Task<bool> InsertAsync(T record, CancellationToken cancellation) =>
        documents.TryInsertAsync(ToDocument(record).Merge(new(Revision, CreateRevision())), cancellation);

    private protected override async Task DeleteAsync(DocumentQuery<T> query, CancellationToken cancellation)
    {
        var result = await documents.DeleteManyAsync(MongoQuery.ToFilter(query), cancellation);
        if (result.DeletedCount > 0 && Journal is not null)
            await Journal.NoteRemovalAsync(Schema.Name, CancellationToken.None);
    }

    private protected override async Task<int> FillPageAsync(ListIndex<T> index, CancellationToken cancellation)
    {
        var field = MongoQuery.ToListField(index.Name);
        var missing = await documents
            .Find(new BsonDocument(field, BsonNull.Value))
            .Project(WithoutLists)
            .Limit(PageSize)
            .ToListAsync(cancellation);
        if (missing.Count > 0)
            await documents.BulkWriteAsync(missing.Select(AddEntries), new() { IsOrdered = false }, cancellation);
        return missing.Count;

        UpdateOneModel<BsonDocument> AddEntries(BsonDocument stored)
        {
            var entries = ListEntries(index, BsonSerializer.Deserialize<T>(stored));
            return new(SelectUnchanged(stored), new BsonDocument("$set", new BsonDocument(field, entries)));
        }
    }

    private async Task<bool> TryWriteAsync(BsonDocument? stored, T record, CancellationToken cancellation)
    {
        if (stored is null)
            return await InsertAsync(record, cancellation);
        var next = ToDocument(record);
        // The revision comes last, as every release has stored it.
        next.Remove(Revision);
        next.Add(Revision, stored[Revision].ToInt64() + 1);
        var result = await documents.ReplaceOneAsync(SelectUnchanged(stored), next, cancellationToken: cancellation);
        return result.MatchedCount == 1;
    }

    // Revisions start at random, so that a change of a removed record cannot hit a new one with the same id.
    private static long CreateRevision() => Random.Shared.Next();

    private BsonDocument ToDocument(T record)
    {
        var document = record.ToBsonDocument();
        if (Journal is not null)
            document[MongoWriteJournal.Field] = MongoWriteJournal.Unstamped;
        if (Schema.Lists.Count > 0)
            document[MongoQuery.Lists] = new BsonDocument(
                Schema.Lists.Select(index => new BsonElement(index.Name, ListEntries(index, record)))
            );
        return document;
    }

    private static BsonDocument SelectUnchanged(BsonDocument stored) =>
        new() { ["_id"] = stored["_id"], [Revision] = stored[Revision] };

    // The search for missing arrays would have to read every document with an empty one.
    private static BsonValue ListEntries(ListIndex<T> index, T record)
    {
        var entries = index.ListEntries(record);
        return entries.Length > 0 ? new BsonArray(entries) : BsonBoolean.False;
    }
}
