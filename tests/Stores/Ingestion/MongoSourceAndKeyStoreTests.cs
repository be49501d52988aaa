using Broadsheet.Admin.Access;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Stores.Documents;
using MongoDB.Bson;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoSourceAndKeyStoreTests : SourceAndKeyStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoSourceAndKeyStoreTests() =>
        (Sources, Keys, Subscriptions, Sessions) = (
            new MongoSourceStore(temporary.Database),
            new MongoApiKeyStore(temporary.Database),
            new MongoDocumentCollection<Subscription>(temporary.Database, SubscriptionStore.Schema),
            new MongoOperatorSessionStore(temporary.Database)
        );

    internal override ISourceStore Sources { get; }

    internal override IApiKeyStore Keys { get; }

    internal override DocumentCollection<Subscription> Subscriptions { get; }

    internal override IOperatorSessionStore Sessions { get; }

    internal override Task AddKeyOfAnEarlierReleaseAsync(string hash, DateTimeOffset madeAt) =>
        temporary
            .Database.GetCollection<BsonDocument>("keys")
            .InsertOneAsync(
                new BsonDocument
                {
                    ["_id"] = "first",
                    ["hash"] = hash,
                    ["madeAt"] = madeAt.UtcDateTime,
                }
            );

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
