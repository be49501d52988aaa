using Broadsheet.Stores;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Tests.Stores.Documents;

/// <inheritdoc />
public sealed class SqliteDocumentCollectionTests : DocumentCollectionTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly SqliteDatabase sqlite;

    public SqliteDocumentCollectionTests() => sqlite = new(folder.GetFilePath("test.db"), "SELECT 1");

    protected override void AddDatabase(IServiceCollection services) => services.AddKeyedSingleton(Service, sqlite);

    public void Dispose()
    {
        sqlite.Dispose();
        folder.Dispose();
    }
}
