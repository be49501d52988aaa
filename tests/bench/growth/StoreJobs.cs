using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Bench.Growth;

/// <summary>The work for which a site has no endpoint.</summary>
internal static class StoreJobs
{
    private const int ReceiptsPerStep = 500;

    /// <summary>Returns the CPU time of a step in milliseconds. A step before it compiles the code.</summary>
    public static async Task<double> ExpireReceiptsAsync(string place, bool isMongo)
    {
        using var file = isMongo ? null : new IngestionDatabase(Path.Combine(place, "ingestion.db"));
        IAcceptanceStore store = file is null
            ? new MongoAcceptanceStore(MongoDatabase.Open(place, "ingestion"))
            : new SqliteAcceptanceStore(file.Sqlite);
        var before = TimeProvider.System.GetUtcNow().AddDays(-7);
        await RunStepAsync();
        var start = Environment.CpuUsage.TotalTime;
        await RunStepAsync();
        return (Environment.CpuUsage.TotalTime - start).TotalMilliseconds;

        async Task RunStepAsync()
        {
            var ids = await store.ListExpiredAsync(before, ReceiptsPerStep, default);
            if (ids.Count < ReceiptsPerStep)
                throw new InvalidOperationException("Too few receipts are left to expire. Seed a new archive.");
            await store.ExpireAsync(ids, before, default);
        }
    }

    public static async Task<long> CountOperationsAsync(string url)
    {
        using var client = new MongoClient(url);
        var command = new BsonDocument("serverStatus", 1);
        var status = await client.GetDatabase("admin").RunCommandAsync<BsonDocument>(command);
        return status["opcounters"].AsBsonDocument.Values.Where(count => count.IsNumeric).Sum(count => count.ToInt64());
    }

    public static async Task CancelRebuildAsync(string place, bool isMongo)
    {
        if (isMongo)
        {
            var database = MongoDatabase.Open(place, "rendering");
            var names = await (await database.ListCollectionNamesAsync()).ToListAsync();
            await database
                .GetCollection<BsonDocument>(
                    names.Single(name => name.StartsWith("checkpoint", StringComparison.Ordinal))
                )
                .DeleteOneAsync(new BsonDocument("_id", "progress"));
            return;
        }
        using var file = new SqliteDatabase(Directory.GetFiles(place, "rendering*.db").Single(), "");
        file.Define("DELETE FROM progress");
    }
}
