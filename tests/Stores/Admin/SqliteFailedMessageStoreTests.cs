using Broadsheet.Admin.FailedMessages;
using Broadsheet.Ingestion;

namespace Broadsheet.Tests.Stores.Admin;

/// <inheritdoc />
public sealed class SqliteFailedMessageStoreTests : FailedMessageStoreTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqliteFailedMessageStoreTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        Store = new SqliteFailedMessageStore(file.Sqlite);
    }

    internal override IFailedMessageStore Store { get; }

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
