using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake.Acceptances;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
public sealed class SqliteAcceptanceStoreTests : AcceptanceStoreTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqliteAcceptanceStoreTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        Store = new SqliteAcceptanceStore(file.Sqlite);
    }

    internal override IAcceptanceStore Store { get; }

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
