using Broadsheet.Ingestion;
using Broadsheet.Publication.Mirrors;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Tests.Stores.Publication;

/// <inheritdoc />
public sealed class SqliteMirrorStoreTests : MirrorStoreTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqliteMirrorStoreTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        Mirrors = new MirrorStore(new SqliteDocumentCollection<MirrorRecord>(file.Sqlite, MirrorStore.Schema));
    }

    internal override MirrorStore Mirrors { get; }

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
