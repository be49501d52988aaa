using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// The MongoDB and the RabbitMQ that <c>tests/run --all</c> starts once. Each site gets a database prefix and a virtual
/// host of its own.
/// </summary>
public static class SharedServers
{
    // tests/runner/servers.sh declares this many.
    private const int VirtualHosts = 32;

    private static readonly string? MongoDB = Read("BROADSHEET_TEST_MONGODB");
    private static readonly string? RabbitMQ = Read("BROADSHEET_TEST_RABBITMQ");

    /// <summary>Whether both run.</summary>
    public static bool AreRunning => MongoDB is not null && RabbitMQ is not null;

    /// <summary>A connection string with a new prefix of databases. Skips the test if there is no MongoDB.</summary>
    public static string CreateMongoConnection()
    {
        Assert.SkipWhen(MongoDB is null, "No MongoDB: install micromamba or Docker and use tests/run --all.");
        return new MongoUrlBuilder(MongoDB) { DatabaseName = $"site-{Guid.NewGuid().ToString("N")[..12]}" }.ToString();
    }

    /// <summary>The database of a service, for a site with this connection string.</summary>
    public static IMongoDatabase OpenDatabase(string connection, string service) =>
        new MongoClient(connection).GetDatabase(
            $"{MongoUrl.Create(connection).DatabaseName ?? "broadsheet"}-{service}"
        );

    /// <summary>Drops the databases of a site that has ended, because each collection keeps files open.</summary>
    public static async Task DropDatabasesAsync(string connection)
    {
        var (client, prefix) = (new MongoClient(connection), MongoUrl.Create(connection).DatabaseName + "-");
        foreach (var name in await (await client.ListDatabaseNamesAsync()).ToListAsync())
            if (name.StartsWith(prefix, StringComparison.Ordinal))
                await client.DropDatabaseAsync(name);
    }

    /// <summary>A connection string with a virtual host that no site has used.</summary>
    public static string TakeBrokerConnection()
    {
        // Files mark the used ones, because several test programs share the broker.
        var marks = Path.Combine(TestEnvironment.Root, "tests/out/servers/virtual-hosts");
        Directory.CreateDirectory(marks);
        for (var number = 1; number <= VirtualHosts; number++)
            try
            {
                File.Open(Path.Combine(marks, $"{number}"), FileMode.CreateNew).Dispose();
                return $"{RabbitMQ}/site{number}";
            }
            catch (IOException)
            {
                // Taken.
            }
        throw new InvalidOperationException(
            "All virtual hosts are used. Declare more in tests/runner/servers.sh and here."
        );
    }

    private static string? Read(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } value ? value : null;
}
