using Broadsheet.Ingestion.Outbound;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
public sealed class MongoWebhookOrderTests : WebhookOrderTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoWebhookOrderTests() => Store = new MongoSubscriberStore(temporary.Database);

    internal override ISubscriberStore Store { get; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
