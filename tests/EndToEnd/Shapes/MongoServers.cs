using System.Globalization;
using Broadsheet.Tests.Unit;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Starts MongoDB. Each method hands its servers to <c>add</c>, whose owner ends them, and returns the connection
/// string.
/// </summary>
internal static class MongoServers
{
    /// <summary>One server, <c>mongodb</c>.</summary>
    public static async Task<string> StartSingleAsync(string folder, Action<ServerProcess> add) =>
        $"mongodb://127.0.0.1:{await StartAsync("mongodb", folder, add, null)}/?directConnection=true";

    /// <summary>A replica set, <c>mongodb1</c> and so on.</summary>
    public static async Task<string> StartReplicaSetAsync(string folder, int size, Action<ServerProcess> add)
    {
        const string Set = "broadsheet";
        var ports = new List<int>();
        for (var number = 1; number <= size; number++)
            ports.Add(await StartAsync("mongodb", folder, add, number, Set));
        return $"mongodb://{await InitiateAsync(Set, ports)}/?replicaSet={Set}";
    }

    /// <summary>
    /// The shards <c>mongodb1</c> and <c>mongodb2</c>, the config server <c>mongodb0</c> and the router <c>mongos</c>.
    /// </summary>
    public static async Task<string> StartShardsAsync(string folder, Action<ServerProcess> add)
    {
        var sets = await Task.WhenAll(
            StartSetAsync(0, "config", "configsvr"),
            StartSetAsync(1, "shard1", "shardsvr"),
            StartSetAsync(2, "shard2", "shardsvr")
        );
        var router = await StartAsync("mongos", folder, add, null, sets[0].Port.ToString(CultureInfo.InvariantCulture));
        foreach (var shard in sets[1..])
            await RunAsync(router, new BsonDocument("addShard", shard.Address));
        return $"mongodb://127.0.0.1:{router}/";

        async Task<(int Port, string Address)> StartSetAsync(int number, string set, string role)
        {
            var port = await StartAsync("mongodb", folder, add, number, set, role);
            return (port, $"{set}/{await InitiateAsync(set, [port])}");
        }
    }

    private static async Task<int> StartAsync(
        string kind,
        string folder,
        Action<ServerProcess> add,
        int? number,
        params string[] cluster
    )
    {
        var port = LoopbackPorts.Reserve();
        var server = ServerProcess.CreateBackingServer(kind, port, folder, number, cluster);
        add(server);
        await server.StartAsync();
        return port;
    }

    private static async Task<string> InitiateAsync(string set, List<int> ports)
    {
        var hosts = ports.Select(port => $"127.0.0.1:{port}").ToList();
        var members = hosts.Select((host, index) => new BsonDocument { ["_id"] = index, ["host"] = host });
        await RunAsync(
            ports[0],
            new BsonDocument(
                "replSetInitiate",
                new BsonDocument { ["_id"] = set, ["members"] = new BsonArray(members) }
            )
        );
        return string.Join(',', hosts);
    }

    private static async Task RunAsync(int port, BsonDocument command)
    {
        using var client = new MongoClient($"mongodb://127.0.0.1:{port}/?directConnection=true");
        await client.GetDatabase("admin").RunCommandAsync<BsonDocument>(command);
    }
}
