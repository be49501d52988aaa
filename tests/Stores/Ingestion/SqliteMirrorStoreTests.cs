using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Admin.Mirrors;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
public sealed class SqliteMirrorStoreTests : MirrorStoreTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqliteMirrorStoreTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        Mirrors = new SqliteMirrorStore(file.Sqlite);
    }

    internal override IMirrorStore Mirrors { get; }

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
