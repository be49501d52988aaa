using Broadsheet.Ingestion.Intake.Acceptances;
using MongoDB.Bson;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
public sealed class MongoAcceptanceStoreTests : AcceptanceStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoAcceptanceStoreTests() => Store = new MongoAcceptanceStore(temporary.Database);

    internal override IAcceptanceStore Store { get; }

    [Fact]
    public async Task Receipts_of_an_earlier_release_can_be_read_and_updated()
    {
        await temporary
            .Database.GetCollection<BsonDocument>("receipts")
            .InsertOneAsync(
                BsonDocument.Parse(
                    """
                    { "_id": "aaaaaaaaaaaaaaaa", "received": { "$date": "2026-05-03T12:00:00Z" }, "fingerprint": "f", "version": 2, "stored": { "$date": "2026-05-03T12:01:00Z" }, "path": "/news/x",
                      "indexed": { "version": 2, "at": { "$date": "2026-05-03T12:02:00Z" } }, "visible": { "version": 1, "at": { "$date": "2026-05-03T12:03:00Z" } } }
                    """
                )
            );
        var before = (await Store.FindAsync("aaaaaaaaaaaaaaaa", none))!;
        Assert.Equal(
            (2, "/news/x", 2, 1),
            (before.Version, before.Path, before.Indexed.Version, before.Visible.Version)
        );
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 12, 1, 0, TimeSpan.Zero), before.Stored);
        // Older steps change nothing.
        await Store.RecordAsync(Indexed(1, 8), none);
        await Store.RecordAsync(Indexed(2, 8), none);
        await Store.RecordAsync(Visible(2, 9), none);
        await Store.RecordAsync(Stored(Acceptance(), 3, "/news/y"), none);
        var after = (await Store.FindAsync("aaaaaaaaaaaaaaaa", none))!;
        Assert.Equal(
            (3, "/news/y", before.Indexed, new ReceiptStep(2, Noon.AddMinutes(9))),
            (after.Version, after.Path, after.Indexed, after.Visible)
        );
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
