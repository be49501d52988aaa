using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Publication;
using Broadsheet.Search.Queries;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Publication;

/// <summary>Site records on both stores: changes, and the pages from which replicas catch up.</summary>
public sealed class SiteRecordTests : IAsyncLifetime
{
    private const string Topic = SiteRecordKinds.Topic;

    private readonly TemporaryFolder folder = new();
    private readonly FakeTimeProvider time = new(new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero));
    private readonly List<IAsyncDisposable> hosts = [];
    private readonly SqliteDatabase sqlite;
    private TemporaryDatabase? mongo;

    public SiteRecordTests() => sqlite = new(folder.GetFilePath("test.db"), "SELECT 1");

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        foreach (var host in hosts)
            await host.DisposeAsync();
        sqlite.Dispose();
        folder.Dispose();
        if (mongo is not null)
            await mongo.DisposeAsync();
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task Of_many_changes_of_one_version_exactly_one_is_stored(string database)
    {
        var (store, memory) = Open(database);
        await store.ChangeAsync<string>(Topic, "ferry", _ => "first", 0, default);

        var results = await Task.WhenAll(
            Enumerable.Range(0, 20).Select(n => store.ChangeAsync<string>(Topic, "ferry", _ => $"{n}", 1, default))
        );

        var winner = Assert.Single(results, result => result.Ok).Value!;
        Assert.All(results.Where(result => !result.Ok), result => Assert.Equal(412, result.Problem!.Status));
        Assert.Equal((2, winner.Read<string>()), (winner.Version, memory.Find<string>(Topic, "ferry")));
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task An_import_neither_overwrites_nor_revives(string database)
    {
        var (store, memory) = Open(database);
        await store.ChangeAsync<string>(Topic, "edited", _ => "own", null, default);
        await store.ChangeAsync<string>(Topic, "deleted", _ => "own", null, default);
        await store.ChangeAsync<string>(Topic, "deleted", _ => null, null, default);
        string[] keys = ["edited", "deleted", "new"];

        Assert.Equal(1, await store.AddMissingAsync(Topic, keys.ToDictionary(key => key, _ => "imported"), default));

        Assert.Equal(["own", "imported"], (await store.ListAsync(Topic, "", 9, default)).Select(r => r.Read<string>()));
        Assert.Equal(["edited", "new"], memory.List<string>(Topic).Keys.Order());
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task A_replica_that_missed_every_event_catches_up_also_with_a_restore(string database)
    {
        var (store, _) = Open(database);
        var (replica, from) = (new SiteRecords(), 0L);
        await store.AddMissingAsync(Topic, Enumerable.Range(0, 450).ToDictionary(n => $"{n}", _ => "old"), default);
        await store.ChangeAsync<string>(SiteRecordKinds.Redirect, "/old", _ => "/new", null, default);
        var backedUp = SiteRecordRow.Create((await store.FindAsync(Topic, "1", default))!);
        await store.ChangeAsync<string>(Topic, "1", _ => "changed", null, default);
        time.Advance(TimeSpan.FromHours(1));
        await PollAsync();
        Assert.Equal((450, "changed"), (replica.List<string>(Topic).Count, replica.Find<string>(Topic, "1")));

        await store.ChangeAsync<string>(Topic, "2", _ => null, null, default);
        await store.RestoreAsync(backedUp, default);

        Assert.Equal(2, await PollAsync());
        Assert.Equal(("old", null), (replica.Find<string>(Topic, "1"), replica.Find<string>(Topic, "2")));
        Assert.Empty(replica.Apply([backedUp.ToRecord() with { Json = "\"late\"" }]));

        async Task<int> PollAsync()
        {
            var page = await store.ReadPageAsync(from, withRedirects: false, default);
            Assert.DoesNotContain(page.Records, record => record.Kind == SiteRecordKinds.Redirect);
            replica.Apply(page.Records);
            from = page.Next;
            return page.Records.Count + (page.HasMore ? await PollAsync() : 0);
        }
    }

    // The bus is never started, as while the broker is down.
    private (SiteRecordStore Store, SiteRecords Memory) Open(string database)
    {
        var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton<TimeProvider>(time)
            .AddSingleton<SiteRecords>()
            .AddSingleton<SiteRecordUpdater>()
            .AddSingleton<BusConnectionMonitor>()
            .AddMassTransit(bus => bus.UsingInMemory());
        if (database == "sqlite")
            services.AddKeyedSingleton("test", sqlite);
        else
            services.AddKeyedSingleton("test", (mongo ??= new()).Database);
        services.AddSiteRecords("test");
        var provider = services.BuildServiceProvider();
        hosts.Add(provider);
        return (provider.GetRequiredService<SiteRecordStore>(), provider.GetRequiredService<SiteRecords>());
    }
}
