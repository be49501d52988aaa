using Broadsheet.Hosting.Backup;
using Broadsheet.Stores.Backup;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>The queries that expire the receipts of <see cref="MongoAcceptanceStore"/>.</summary>
internal static class MongoReceiptExpiry
{
    // An expired receipt has "version" and no "path". That version counts as found and shown.
    private const string Expired = "{ $cond: ['$path', 0, '$version'] }";
    private const string Version = "{ $max: ['$storedAs.version', '$version', 0] }";

    private static readonly BsonDocument IsComplete = BsonDocument.Parse(
        $$"""
        { $and: [
            { $gte: [{ $max: ['$indexed.version', {{Expired}}, 0] }, {{Version}}] },
            { $gte: [{ $max: ['$visible.version', {{Expired}}, 0] }, {{Version}}] }
        ] }
        """
    );

    private static readonly BsonDocument[] CutDown =
    [
        BsonDocument.Parse(
            $$"""
            { $set: {
                version: {{Version}}, stored: { $max: ['$stored', '$storedAs.at', '$indexed.at', '$visible.at'] }
            } }
            """
        ),
        // Without its stamp it also leaves the index of backups, which keep the longer receipt until a full run.
        new("$unset", new BsonArray { "received", "storedAs", "path", "indexed", "visible", MongoWriteJournal.Field }),
    ];

    public static async Task<IReadOnlyList<string>> ListAsync<T>(
        IMongoCollection<T> receipts,
        DateTimeOffset before,
        int limit,
        CancellationToken cancellation
    ) =>
        (
            await receipts
                .Find(SelectExpired(before))
                .Project(new BsonDocument("_id", 1))
                .Limit(limit)
                .ToListAsync(cancellation)
        ).ConvertAll(row => row["_id"].AsString);

    public static Task ExpireAsync<T>(
        IMongoCollection<T> receipts,
        IReadOnlyList<string> ids,
        DateTimeOffset before,
        CancellationToken cancellation
    ) =>
        receipts.UpdateManyAsync(
            SelectExpired(before).Add("_id", new BsonDocument("$in", new BsonArray(ids))),
            Builders<T>.Update.Pipeline(CutDown),
            // The indexes of the times would lead through all expired receipts.
            new UpdateOptions { Hint = "_id_" },
            cancellation
        );

    /// <summary>The filter. Each branch has a sparse index, which expired receipts leave.</summary>
    internal static BsonDocument SelectExpired(DateTimeOffset before)
    {
        var time = new BsonDateTime(before.UtcDateTime);
        return new()
        {
            ["$or"] = new BsonArray { Compare("received", "$lt"), Compare("storedAs.at", "$lt") },
            ["$nor"] = new BsonArray { Compare("received", "$gte"), Compare("storedAs.at", "$gte") },
            ["$expr"] = IsComplete,
        };

        BsonDocument Compare(string field, string comparison) => new(field, new BsonDocument(comparison, time));
    }
}
