using Broadsheet.Admin.Access;
using Broadsheet.Api;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
public sealed class SqliteSourceAndKeyStoreTests : SourceAndKeyStoreTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqliteSourceAndKeyStoreTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        (Sources, Keys, Subscriptions, Sessions) = (
            new SqliteSourceStore(file.Sqlite),
            new SqliteApiKeyStore(file.Sqlite),
            new SqliteDocumentCollection<Subscription>(file.Sqlite, SubscriptionStore.Schema),
            new SqliteOperatorSessionStore(file.Sqlite)
        );
    }

    internal override ISourceStore Sources { get; }

    internal override IApiKeyStore Keys { get; }

    internal override DocumentCollection<Subscription> Subscriptions { get; }

    internal override IOperatorSessionStore Sessions { get; }

    internal override Task AddKeyOfAnEarlierReleaseAsync(string hash, DateTimeOffset madeAt) =>
        file.Sqlite.WriteAsync(connection =>
            connection.Execute(
                "INSERT INTO keys (hash, made_at) VALUES ($hash, $at)",
                ("$hash", hash),
                ("$at", madeAt.ToUnixTimeMilliseconds())
            )
        );

    [Fact]
    public async Task A_file_of_an_earlier_release_keeps_its_keys()
    {
        var path = folder.GetFilePath("earlier.db");
        using (
            var earlier = new SqliteDatabase(
                path,
                "CREATE TABLE IF NOT EXISTS keys (hash TEXT PRIMARY KEY, made_at INTEGER NOT NULL) STRICT, WITHOUT ROWID;"
            )
        )
            await earlier.WriteAsync(connection =>
                connection.Execute("INSERT INTO keys (hash, made_at) VALUES ('aa', 1000)")
            );
        for (var start = 0; start < 2; start++)
        {
            using var upgraded = new IngestionDatabase(path);
            Assert.Equal(
                [new ApiKeyRecord { Hash = "aa", MadeAt = DateTimeOffset.FromUnixTimeSeconds(1) }],
                await new SqliteApiKeyStore(upgraded.Sqlite).ListAsync(CancellationToken.None)
            );
        }
    }

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
