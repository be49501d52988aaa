using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Outbound;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
public sealed class SqliteWebhookOrderTests : WebhookOrderTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqliteWebhookOrderTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        Store = new SqliteSubscriberStore(file.Sqlite);
    }

    internal override ISubscriberStore Store { get; }

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
