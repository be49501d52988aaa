using Broadsheet.Admin.Removals;
using Broadsheet.Ingestion;

namespace Broadsheet.Tests.Stores.Admin;

/// <inheritdoc />
public sealed class SqlitePurgeQueueTests : PurgeQueueTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqlitePurgeQueueTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        Store = new SqlitePurgeStore(file.Sqlite);
    }

    internal override IPurgeStore Store { get; }

    internal override IRemovalStore Removals => new SqliteRemovalStore(file.Sqlite);

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
