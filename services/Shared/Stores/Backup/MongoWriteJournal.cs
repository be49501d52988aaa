using System.Runtime.CompilerServices;
using Broadsheet.Hosting.Backup;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Stores.Backup;

/// <summary>
/// The journal of a MongoDB database. Each document of a tracked collection is written with an empty timestamp in
/// <see cref="Field"/>, which the server replaces with its own time. So tracking costs no further write.
/// </summary>
public sealed class MongoWriteJournal : WriteJournal
{
    /// <summary>The top-level field with the time of a document's last write.</summary>
    public const string Field = "written";

    // A write is stamped before it is visible, and each shard has a clock of its own.
    private const int OverlapSeconds = 120;

    private static readonly BsonDocument Order = new() { [Field] = 1, ["_id"] = 1 };

    private readonly IMongoCollection<BsonDocument> notes;
    private readonly IMongoCollection<BsonDocument> marks;
    private readonly Dictionary<string, IMongoCollection<BsonDocument>> tracked;

    /// <summary>Opens the journal, and tracks collections whose documents have <see cref="Field"/>.</summary>
    public MongoWriteJournal(IMongoDatabase database, params (string Part, string Collection)[] tracked)
    {
        (notes, marks) = (Open("backupJournal"), Open("backupMarks"));
        this.tracked = tracked.ToDictionary(one => one.Part, one => Open(one.Collection));

        IMongoCollection<BsonDocument> Open(string name) =>
            database
                .GetCollection<BsonDocument>(name)
                .WithIndexes(
                    new CreateIndexModel<BsonDocument>(
                        Order,
                        new CreateIndexOptions<BsonDocument> { PartialFilterExpression = Compare("$exists", true) }
                    )
                );
    }

    /// <summary>The value that the server replaces, in an insert and in a replacement.</summary>
    public static BsonTimestamp Unstamped { get; } = new(0);

    /// <summary>The operator that stamps a document in an update of single fields.</summary>
    public static BsonElement Stamp =>
        new("$currentDate", new BsonDocument(Field, new BsonDocument("$type", "timestamp")));

    public override Task NoteAsync(string part, string id, CancellationToken cancellation) =>
        notes.UpdateOneAsync(
            new BsonDocument("_id", $"{part}/{id}"),
            new BsonDocument(Stamp),
            new UpdateOptions { IsUpsert = true },
            cancellation
        );

    public override async Task<string> CreateMarkAsync(CancellationToken cancellation)
    {
        var mark = Guid.NewGuid().ToString("N");
        var now = await marks.FindOneAndUpdateAsync<BsonDocument>(
            new BsonDocument("_id", mark),
            new BsonDocument(Stamp).Add("$set", new BsonDocument("release", Release)),
            new() { IsUpsert = true, ReturnDocument = ReturnDocument.After },
            cancellation
        );
        var expired = GoBack(now, (int)Retention.TotalSeconds);
        // A mark from the future shows that the server's clock was set back, so later writes look earlier.
        await marks.DeleteManyAsync(Compare("$gt", GoBack(now, -OverlapSeconds)), cancellation);
        await marks.DeleteManyAsync(
            Compare("$lt", GoBack(now, (int)Retention.TotalSeconds - OverlapSeconds)),
            cancellation
        );
        await notes.DeleteManyAsync(Compare("$lt", expired), cancellation);
        return mark;
    }

    protected override bool IsDiskFull(Exception exception) => StoreFailure.FromException(exception)?.IsFull == true;

    public override async Task<IAsyncEnumerable<IReadOnlyList<string>>?> FindChangesAsync(
        string part,
        string mark,
        CancellationToken cancellation
    )
    {
        var filter = new BsonDocument { ["_id"] = mark, ["release"] = Release };
        if (await marks.Find(filter).SingleOrDefaultAsync(cancellation) is not { } found)
            return null;
        var since = GoBack(found, OverlapSeconds);
        return await notes.Find(Compare("$gte", since).Add("_id", part + "/")).AnyAsync(cancellation) ? null
            : tracked.TryGetValue(part, out var collection) ? ReadPagesAsync(collection, "", since, cancellation)
            : ReadPagesAsync(notes, part + "/", since, cancellation);
    }

    private static async IAsyncEnumerable<IReadOnlyList<string>> ReadPagesAsync(
        IMongoCollection<BsonDocument> collection,
        string prefix,
        BsonTimestamp since,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var filter = Compare("$gte", since);
        while (
            await collection.Find(filter).Sort(Order).Project(Order).Limit(PageSize).ToListAsync(cancellation)
                is [.., var last] page
        )
        {
            yield return
            [
                .. page.Select(row => row["_id"].AsString)
                    .Where(id => id.Length > prefix.Length && id.StartsWith(prefix, StringComparison.Ordinal))
                    .Select(id => id[prefix.Length..]),
            ];
            filter = Compare("$gte", last[Field])
                .Add(
                    "$or",
                    new BsonArray
                    {
                        Compare("$gt", last[Field]),
                        new BsonDocument("_id", new BsonDocument("$gt", last["_id"])),
                    }
                );
        }
    }

    private static BsonDocument Compare(string comparison, BsonValue value) =>
        new(Field, new BsonDocument(comparison, value));

    private static BsonTimestamp GoBack(BsonDocument stamped, int seconds) =>
        new(stamped[Field].AsBsonTimestamp.Timestamp - seconds, 0);
}
