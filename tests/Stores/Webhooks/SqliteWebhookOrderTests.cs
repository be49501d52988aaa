using Broadsheet.Ingestion;
using Broadsheet.Stores.Documents;
using Broadsheet.Webhooks;

namespace Broadsheet.Tests.Stores.Webhooks;

/// <inheritdoc />
public sealed class SqliteWebhookOrderTests : WebhookOrderTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly IngestionDatabase file;

    public SqliteWebhookOrderTests()
    {
        file = new IngestionDatabase(folder.GetFilePath("ingestion.db"));
        Store = new SubscriberStore(
            new SqliteDocumentCollection<Subscriber>(file.Sqlite, SubscriberStore.SubscriberSchema),
            new SqliteDocumentCollection<Delivery>(file.Sqlite, SubscriberStore.DeliverySchema)
        );
    }

    internal override SubscriberStore Store { get; }

    public void Dispose()
    {
        file.Dispose();
        folder.Dispose();
    }
}
