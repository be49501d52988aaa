using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Stores;

/// <summary>
/// Shards the collections of a service that grow with the archive, while the service works. Repeating it changes
/// nothing, so every process does it at its start.
/// </summary>
internal sealed partial class MongoSharder(
    Lazy<IMongoDatabase> opened,
    IReadOnlyList<string> collections,
    IOptions<DatabaseOptions> options,
    TimeProvider time,
    ILogger<MongoSharder> logger
) : BackgroundService
{
    private const int CommandNotFound = 59;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(10);

    /// <summary>Why the collections are not sharded, or null.</summary>
    public string? Warning { get; private set; }

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        if (!options.Value.Shard)
            return;
        var database = opened.Value;
        foreach (var collection in collections)
            while (!await TryShardAsync(database, collection, stopping))
                await Task.Delay(RetryInterval, time, stopping);
        Warning = null;
        Log.Sharded(logger, collections.Count, database.DatabaseNamespace.DatabaseName);
    }

    private async Task<bool> TryShardAsync(IMongoDatabase database, string collection, CancellationToken stopping)
    {
        // A unique index must begin with the shard key. GridFS has one on files_id and n; all others have only _id.
        var key = new BsonDocument(
            collection.EndsWith(".chunks", StringComparison.Ordinal) ? "files_id" : "_id",
            "hashed"
        );
        var (admin, name) = (database.Client.GetDatabase("admin"), $"{database.DatabaseNamespace}.{collection}");
        try
        {
            // Only a router knows this command. Any other server would keep an index that it has no use for.
            await admin.RunCommandAsync<BsonDocument>(new BsonDocument("isdbgrid", 1), cancellationToken: stopping);
            await database
                .GetCollection<BsonDocument>(collection)
                .Indexes.CreateOneAsync(new CreateIndexModel<BsonDocument>(key), cancellationToken: stopping);
            await admin.RunCommandAsync<BsonDocument>(
                new BsonDocument { ["shardCollection"] = name, ["key"] = key },
                cancellationToken: stopping
            );
            return true;
        }
        catch (Exception exception) when (StoreFailure.FromException(exception) is not null)
        {
            // MongoMonitor reports outages.
            return false;
        }
        catch (MongoException exception)
        {
            if (Warning is null)
                Log.Refused(logger, name, exception.Message);
            Warning = exception is MongoCommandException { Code: CommandNotFound }
                ? "Database__Shard is set, but the database is not a sharded cluster."
                : "MongoDB refuses to shard a collection.";
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "{Count} collections of {Database} are sharded")]
        public static partial void Sharded(ILogger logger, int count, string database);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{Collection} could not be sharded: {Reason}")]
        public static partial void Refused(ILogger logger, string collection, string reason);
    }
}
