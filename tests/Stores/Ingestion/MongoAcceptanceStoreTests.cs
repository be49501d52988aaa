using Broadsheet.Ingestion.Intake.Acceptances;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
[Trait("level", "all")]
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

    [Fact]
    public async Task The_search_for_expired_receipts_reads_no_newer_ones()
    {
        await Store.AddAsync([.. Enumerable.Range(0, 50).Select(second => Acceptance($"a{second}", second))], none);
        var find = new BsonDocument
        {
            ["find"] = "receipts",
            ["filter"] = MongoReceiptExpiry.SelectExpired(Noon.AddSeconds(3)),
        };
        // The indexes are made in the background.
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var receipts = temporary.Database.GetCollection<BsonDocument>("receipts");
        while ((await (await receipts.Indexes.ListAsync(limit.Token)).ToListAsync(limit.Token)).Count < 3)
            await Task.Delay(50, limit.Token);
        // An index is listed while it is being built. Asking for it again waits until it is finished.
        var listed = await (await receipts.Indexes.ListAsync(limit.Token)).ToListAsync(limit.Token);
        await temporary.Database.RunCommandAsync<BsonDocument>(
            new BsonDocument { ["createIndexes"] = "receipts", ["indexes"] = new BsonArray(listed) },
            cancellationToken: limit.Token
        );
        var plan = await temporary.Database.RunCommandAsync<BsonDocument>(new BsonDocument("explain", find));
        Assert.Equal(3, plan["executionStats"]["totalDocsExamined"].ToInt32());
    }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
