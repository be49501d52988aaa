using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Growth;

/// <summary>The services that write, and every part of a MongoDB with two shards.</summary>
[Collection("whole machine")]
[Trait("duration", "long")]
public sealed class ShardedCrashRecoveryTests(ShardedCrashRecoveryTests.Shards shards, ITestOutputHelper output)
    : CrashRecoveryTests(shards.Site, output),
        IClassFixture<ShardedCrashRecoveryTests.Shards>
{
    /// <inheritdoc />
    protected override IReadOnlyList<(string, Func<Task>)> Crashes =>
        [
            Kill("mongodb1"),
            Kill("storage"),
            Kill("mongodb2"),
            Kill("rendering"),
            Kill("mongos"),
            Kill("ingestion"),
            Kill("mongodb0"),
            Kill("mongodb1", "mongodb2", "rabbitmq"),
        ];

    private (string, Func<Task>) Kill(params string[] names) => ($"killed: {string.Join(", ", names)}", async () =>
        {
            await Task.WhenAll(names.Select(name => shards.Site[name].KillAsync()));
            await Task.WhenAll(names.Select(name => shards.Site[name].StartAsync()));
        });

    public sealed class Shards : IAsyncLifetime
    {
        public DistributedSite Site { get; } = new() { IsSharded = true, Settings = { ["Database__Shard"] = "true" } };

        public async ValueTask InitializeAsync()
        {
            await Site.InitializeAsync();
            if (ServerProcess.HasBackingServers)
                await ShardingTests.WaitForShardKeysAsync(Site.MongoConnection);
        }

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
