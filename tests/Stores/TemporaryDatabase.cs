using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores;

/// <summary>MongoDB databases of one test's own, dropped at its end.</summary>
internal sealed class TemporaryDatabase : IAsyncDisposable
{
    private const string Variable = "BROADSHEET_TEST_MONGODB";

    private readonly string prefix = "test-" + ObjectId.GenerateNewId();
    private int created;

    public TemporaryDatabase()
    {
        Assert.SkipWhen(
            Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 },
            $"No MongoDB: install micromamba or Docker and use tests/run --all, or set {Variable}."
        );
        Database = MongoDatabase.Open(CreateConnection(), "stores");
    }

    public IMongoDatabase Database { get; }

    /// <summary>Connection string with the name of a new database, for a service that opens it itself.</summary>
    public string CreateConnection()
    {
        var connection = new MongoUrlBuilder(Environment.GetEnvironmentVariable(Variable))
        {
            DatabaseName = $"{prefix}-{created++}",
        };
        return connection.ToString();
    }

    public async ValueTask DisposeAsync()
    {
        using var names = await Database.Client.ListDatabaseNamesAsync();
        foreach (var name in await names.ToListAsync())
            if (name.StartsWith(prefix, StringComparison.Ordinal))
                await Database.Client.DropDatabaseAsync(name);
    }
}
