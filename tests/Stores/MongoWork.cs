using System.Collections.Concurrent;
using MongoDB.Bson;
using MongoDB.Driver;
using MongoDB.Driver.Core.Events;

namespace Broadsheet.Tests.Stores;

/// <summary>A second connection to a database, which records its commands and counts the work of its queries.</summary>
internal sealed class MongoWork : IDisposable
{
    private readonly ConcurrentQueue<BsonDocument> commands = new();
    private readonly IMongoDatabase unwatched;
    private readonly MongoClient client;

    public MongoWork(IMongoDatabase database)
    {
        unwatched = database;
        var settings = database.Client.Settings.Clone();
        settings.ClusterConfigurator = cluster =>
            cluster.Subscribe<CommandStartedEvent>(started =>
                commands.Enqueue(started.Command.DeepClone().AsBsonDocument)
            );
        client = new MongoClient(settings);
        Database = client.GetDatabase(database.DatabaseNamespace.DatabaseName);
    }

    public IMongoDatabase Database { get; }

    /// <summary>The commands that an action sends.</summary>
    public async Task<IReadOnlyList<BsonDocument>> RecordAsync(Func<Task> action)
    {
        commands.Clear();
        await action();
        return [.. commands];
    }

    /// <summary>The number of index keys and documents that the queries of an action examine.</summary>
    public async Task<int> CountExaminedAsync(Func<Task> action)
    {
        var count = 0;
        foreach (var command in await RecordAsync(action))
        {
            if (command.GetElement(0).Name is not ("find" or "aggregate"))
                continue;
            var query = new BsonDocument(command.Where(field => field.Name is not ("lsid" or ['$', ..])));
            var plan = await unwatched.RunCommandAsync<BsonDocument>(
                new BsonDocument { ["explain"] = query, ["verbosity"] = "executionStats" }
            );
            var stats = (plan.Contains("stages") ? plan["stages"][0]["$cursor"] : plan)["executionStats"];
            count += stats["totalKeysExamined"].ToInt32() + stats["totalDocsExamined"].ToInt32();
        }
        return count;
    }

    public void Dispose() => client.Dispose();
}
