using Broadsheet.Stores.Documents;
using MongoDB.Bson;
using Xunit;

namespace Broadsheet.Tests.Stores.Documents;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoDocumentUpgradeTests : DocumentUpgradeTests, IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();
    private readonly MongoWork work;

    public MongoDocumentUpgradeTests() => work = new(temporary.Database);

    private protected override DocumentCollection<T> Open<T>(DocumentSchema<T> schema) =>
        new MongoDocumentCollection<T>(work.Database, schema);

    private protected override async Task<int> CountWorkAsync(Func<Task> action)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        while (!await HasIndexesAsync())
            await Task.Delay(50, limit.Token);
        return await work.CountExaminedAsync(action);
    }

    public ValueTask DisposeAsync()
    {
        work.Dispose();
        return temporary.DisposeAsync();
    }

    private async Task<bool> HasIndexesAsync()
    {
        var statistics = await temporary.Database.RunCommandAsync<BsonDocument>("{ collStats: 'notes' }");
        return statistics["nindexes"] == 5 && statistics["indexBuilds"].AsBsonArray.Count == 0;
    }
}
