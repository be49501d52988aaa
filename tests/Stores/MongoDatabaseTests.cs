using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores;

/// <summary>The connection pool under a burst, against a real MongoDB.</summary>
[Trait("level", "all")]
public sealed class MongoDatabaseTests
{
    private const int Burst = 1_000;

    [Fact]
    public async Task A_burst_of_operations_waits_for_connections()
    {
        await using var server = new TemporaryDatabase();

        var counts = await CountAtOnceAsync(server, "maxPoolSize=2");

        Assert.Equal(Burst, counts.Sum());
    }

    [Fact]
    public async Task A_queue_limit_in_the_connection_string_holds_and_a_full_queue_asks_for_a_retry()
    {
        await using var server = new TemporaryDatabase();

        var full = await Assert.ThrowsAsync<MongoWaitQueueFullException>(() =>
            CountAtOnceAsync(server, "maxPoolSize=1&waitQueueSize=1")
        );

        Assert.Equal(StoreFailure.Unavailable, StoreFailure.FromException(full));
    }

    private static async Task<long[]> CountAtOnceAsync(TemporaryDatabase server, string options)
    {
        var connection = server.CreateConnection();
        var separator = connection.Contains('?', StringComparison.Ordinal) ? '&' : '?';
        var items = MongoDatabase.Open(connection + separator + options, "burst").GetCollection<BsonDocument>("items");
        await items.InsertOneAsync([]);
        return await Task.WhenAll(Enumerable.Range(0, Burst).Select(_ => items.CountDocumentsAsync("{}")));
    }
}
