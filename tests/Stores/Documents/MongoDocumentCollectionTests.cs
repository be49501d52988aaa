using Broadsheet.Stores.Documents;
using Broadsheet.Webhooks;
using Microsoft.Extensions.DependencyInjection;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores.Documents;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoDocumentCollectionTests : DocumentCollectionTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    protected override void AddDatabase(IServiceCollection services) =>
        services.AddKeyedSingleton(Service, temporary.Database);

    protected override Task AgeWritesAsync() =>
        temporary
            .Database.GetCollection<BsonDocument>("notes")
            .UpdateManyAsync(new BsonDocument(), Builders<BsonDocument>.Update.Set("written", new BsonTimestamp(1, 1)));

    [Fact]
    public async Task A_document_of_an_earlier_release_keeps_its_fields_and_counts_its_revision_on()
    {
        var none = CancellationToken.None;
        var stored = BsonDocument.Parse(
            "{ _id: 'a', address: 'x', created: ISODate('2026-05-03'), isPaused: false, revision: NumberLong(4) }"
        );
        var documents = temporary.Database.GetCollection<BsonDocument>("subscribers");
        await documents.InsertOneAsync(stored, cancellationToken: none);

        var subscribers = new MongoDocumentCollection<Subscriber>(temporary.Database, SubscriberStore.SubscriberSchema);
        await subscribers.ChangeAsync("a", subscriber => subscriber with { IsPaused = true }, none);

        Assert.Equal(
            stored.Set("isPaused", true).Set("revision", 5L),
            await documents.Find(_ => true).SingleAsync(none)
        );
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
