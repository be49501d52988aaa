using Broadsheet.Stores.Documents;
using Broadsheet.Webhooks;
using Xunit;

namespace Broadsheet.Tests.Stores.Webhooks;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoWebhookOrderTests : WebhookOrderTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoWebhookOrderTests() =>
        Store = new SubscriberStore(
            new MongoDocumentCollection<Subscriber>(temporary.Database, SubscriberStore.SubscriberSchema),
            new MongoDocumentCollection<Delivery>(temporary.Database, SubscriberStore.DeliverySchema)
        );

    internal override SubscriberStore Store { get; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
