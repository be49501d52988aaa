using System.Net;
using System.Net.Sockets;
using Broadsheet.Hosting.Logging;
using Broadsheet.Stores;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores;

/// <summary>The monitor against a real MongoDB.</summary>
[Trait("level", "all")]
public sealed class MongoMonitorTests
{
    [Fact]
    public async Task A_wrong_password_is_told_from_an_outage()
    {
        var address = Environment.GetEnvironmentVariable("BROADSHEET_TEST_MONGODB");
        Assert.SkipWhen(address is null, "No MongoDB: use tests/run --all, or set BROADSHEET_TEST_MONGODB.");
        var wrong = new MongoUrlBuilder(address) { Username = "nobody", Password = "wrong" }.ToMongoUrl();

        Assert.True(await IsRefusingAsync(wrong));
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        Assert.False(await IsRefusingAsync(new($"mongodb://{silent.LocalEndpoint}")));
    }

    [Fact]
    public async Task A_busy_connection_pool_is_no_outage()
    {
        await using var server = new TemporaryDatabase();
        var url = new MongoUrlBuilder(server.CreateConnection()) { MaxConnectionPoolSize = 1 };
        var database = MongoDatabase.Open(url.ToString(), "busy");
        var items = database.GetCollection<BsonDocument>("items");
        await items.InsertOneAsync([]);
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var slow = items.Find("{ $where: 'sleep(40000)' }").AnyAsync(limit.Token);
        var time = TimeProvider.System;
        using var monitor = new MongoMonitor(database, new OutageLog(time), time, NullLogger<MongoMonitor>.Instance);
        await monitor.StartAsync(default);

        // Longer than a ping may take. On a busy machine the first one may really be late.
        do await Task.Delay(TimeSpan.FromSeconds(3));
        while (monitor.IsAway && !slow.IsCompleted);

        Assert.False(slow.IsCompleted, slow.Exception?.Message ?? "The monitor waited for the pool's only connection.");
        await monitor.StopAsync(default);
        await limit.CancelAsync();
    }

    [Fact]
    public async Task A_pause_of_the_process_itself_is_no_outage()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        using var client = new MongoClient($"mongodb://{silent.LocalEndpoint}");
        var time = new FakeTimeProvider();
        using var monitor = new MongoMonitor(
            client.GetDatabase("none"),
            new OutageLog(time),
            time,
            NullLogger<MongoMonitor>.Instance
        );
        await monitor.StartAsync(default);

        var pauses = 0;
        for (; !monitor.IsAway && pauses < 1_000; pauses++)
        {
            time.Advance(TimeSpan.FromMinutes(1));
            await Task.Delay(50);
        }

        await monitor.StopAsync(default);
        Assert.InRange(pauses, 7, 999);
    }

    // The first ping of a busy machine may time out before the server has refused it.
    private static async Task<bool> IsRefusingAsync(MongoUrl url)
    {
        using var client = new MongoClient(url);
        var time = TimeProvider.System;
        using var monitor = new MongoMonitor(
            client.GetDatabase("none"),
            new OutageLog(time),
            time,
            NullLogger<MongoMonitor>.Instance
        );
        await monitor.StartAsync(default);
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!monitor.IsAway || (url.Username is not null && !monitor.IsRefusing))
            await Task.Delay(20, limit.Token);
        await monitor.StopAsync(default);
        return monitor.IsRefusing;
    }
}
