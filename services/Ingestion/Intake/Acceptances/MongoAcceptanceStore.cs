using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Stores;
using Broadsheet.Stores.Backup;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>
/// Acceptances and receipts in MongoDB, as one document each. An article counts as accepted when both are written.
/// </summary>
internal sealed class MongoAcceptanceStore : IAcceptanceStore
{
    private readonly IMongoDatabase database;
    private readonly IMongoCollection<Acceptance> acceptances;
    private readonly IMongoCollection<Row> receipts;
    private readonly Lazy<WriteJournal> journal;
    private readonly RequestBatcher<IReadOnlyList<Acceptance>> adds;
    private readonly RequestBatcher<string, ReceiptState?> finds;
    private readonly RequestBatcher<ArticleStored> stored;
    private readonly RequestBatcher<StepUpdate> raisings;

    public MongoAcceptanceStore(IMongoDatabase database)
    {
        this.database = database;
        acceptances = database
            .GetCollection<Acceptance>("acceptances")
            .WithIndexes(
                new("{ 'article._id': 1 }"),
                new("{ 'order.articleId': 1 }", new CreateIndexOptions<Acceptance> { Name = "orders", Sparse = true }),
                new(
                    "{ isTakedown: 1, _id: 1 }",
                    new CreateIndexOptions<Acceptance>
                    {
                        Name = "takedowns",
                        PartialFilterExpression = new BsonDocument("isTakedown", true),
                    }
                )
            );
        receipts = database
            .GetCollection<Row>("receipts")
            .WithIndexes(
                new("{ received: 1 }", new CreateIndexOptions<Row> { Sparse = true }),
                new("{ 'storedAs.at': 1 }", new CreateIndexOptions<Row> { Sparse = true })
            );
        journal = new(() => new MongoWriteJournal(database, ("receipts", "receipts")));
        adds = new(AddAsync, maxBatchSize: 16);
        finds = new(FindAllAsync);
        stored = new(RecordAsync);
        raisings = new(RaiseAsync);
    }

    // Opened on demand, so that a site without backups does not keep up its index.
    public WriteJournal Journal => journal.Value;

    // A stored receipt. Earlier releases wrote Version, Stored and Path instead of StoredAs. An expired one has Version
    // and Stored without Path.
    private sealed record Row
    {
        public required string Id { get; init; }
        public string? PartOf { get; init; }
        public DateTimeOffset? Received { get; init; }
        public string? Fingerprint { get; init; }
        public StoredStep? StoredAs { get; init; }
        public int Version { get; init; }
        public DateTimeOffset? Stored { get; init; }
        public string? Path { get; init; }
        public ReceiptStep? Indexed { get; init; }
        public ReceiptStep? Visible { get; init; }
        public BsonTimestamp? Written { get; init; }

        public ReceiptState ToReceipts()
        {
            var stored =
                StoredAs is { } now && now.Version >= Version
                    ? (now.Version, now.At, now.Path)
                    : (Version, At: Stored, Path);
            var receipt = new ReceiptState
            {
                Id = Id,
                PartOf = PartOf,
                Received = Received,
                Fingerprint = Fingerprint,
                Version = stored.Version,
                Stored = stored.At,
                Path = stored.Path,
                Indexed = Indexed ?? ReceiptStep.None,
                Visible = Visible ?? ReceiptStep.None,
            };
            return Version > 0 && Path is null ? receipt.FillExpired(new(Version, Stored)) : receipt;
        }
    }

    private sealed record StoredStep(int Version, DateTimeOffset At, string Path);

    private sealed record StepUpdate(string Id, string Step, int Version, DateTimeOffset At);

    private static UpdateOneModel<Row> Update(string id, BsonDocument change) =>
        new(new BsonDocument("_id", id), change.Add(MongoWriteJournal.Stamp)) { IsUpsert = true };

    // MongoDB's $max keeps the greater of two steps. A step begins with the version, so the newer version wins; for the
    // same version, the earlier answer wins. A filter on the version would take three times as long.
    private static BsonDocument ToMaxUpdate(string step, int version, DateTimeOffset at, string? path = null)
    {
        var value = new BsonDocument
        {
            ["version"] = version,
            ["earliest"] = -at.ToUnixTimeMilliseconds(),
            ["at"] = Time(at),
        };
        if (path is not null)
            value.Add("path", path);
        return new BsonDocument("$max", new BsonDocument(step, value));
    }

    public Task AddAsync(IReadOnlyList<Acceptance> accepted, CancellationToken cancellation) =>
        accepted.Count == 0 ? Task.CompletedTask : adds.SubmitAsync(accepted, cancellation);

    private async Task AddAsync(IReadOnlyList<IReadOnlyList<Acceptance>> accepted, CancellationToken cancellation)
    {
        var all = accepted.SelectMany(batch => batch).ToList();
        // After a write that failed half-way, some of them exist already.
        await acceptances.InsertNewAsync(all, cancellation);
        var inserted = all.Count > 1 ? await InsertUnknownAsync(all, cancellation) : [];
        var known = all.Where(acceptance => !inserted.Contains(acceptance.Id)).ToList();
        // In order, because the last acceptance of an article counts.
        if (known.Count > 0)
            await receipts.BulkWriteAsync(
                known.Select(acceptance =>
                {
                    var values = new BsonDocument("received", Time(acceptance.ReceivedAt));
                    if (acceptance.Fingerprint is { } fingerprint)
                        values.Add("fingerprint", fingerprint);
                    return Update(acceptance.ArticleId, new BsonDocument("$set", values));
                }),
                cancellationToken: cancellation
            );
    }

    // Inserts receipts of new articles, which most of them are. Returns the acceptances for which it did.
    private async Task<HashSet<Guid>> InsertUnknownAsync(IReadOnlyList<Acceptance> all, CancellationToken cancellation)
    {
        var fresh = all.DistinctBy(acceptance => acceptance.ArticleId).ToList();
        var existing = await receipts.InsertNewAsync(
            fresh.Select(acceptance => new Row
            {
                Id = acceptance.ArticleId,
                Received = acceptance.ReceivedAt,
                Fingerprint = acceptance.Fingerprint,
                Written = MongoWriteJournal.Unstamped,
            }),
            cancellation
        );
        return [.. fresh.Where((_, at) => !existing.Contains(at)).Select(acceptance => acceptance.Id)];
    }

    public async Task<IReadOnlyList<Acceptance>> ListWaitingAsync(
        Guid after,
        int limit,
        CancellationToken cancellation
    ) =>
        await acceptances
            .Find(Builders<Acceptance>.Filter.Gt(acceptance => acceptance.Id, after))
            .SortBy(acceptance => acceptance.Id)
            .Limit(limit)
            .ToListAsync(cancellation);

    // Sorted here, because MongoDB might walk the whole backlog by id to save itself the sort.
    public async Task<IReadOnlyList<Acceptance>> ListWaitingAsync(
        IReadOnlyList<string> articleIds,
        IReadOnlyList<Guid> except,
        CancellationToken cancellation
    )
    {
        var filter = Builders<Acceptance>.Filter;
        var ofArticles = new BsonDocument("$in", new BsonArray(articleIds));
        var isWanted = filter.Or(
            new BsonDocument("article._id", ofArticles),
            new BsonDocument("order.articleId", ofArticles)
        );
        var found = await acceptances
            .Find(isWanted & filter.Nin(acceptance => acceptance.Id, except))
            .ToListAsync(cancellation);
        return [.. found.OrderBy(acceptance => acceptance.Id)];
    }

    public async Task<IReadOnlyList<Acceptance>> ListTakedownsAsync(
        Guid after,
        int limit,
        CancellationToken cancellation
    )
    {
        var filter = Builders<Acceptance>.Filter;
        return await acceptances
            .Find(filter.Eq(acceptance => acceptance.IsTakedown, true) & filter.Gt(acceptance => acceptance.Id, after))
            .SortBy(acceptance => acceptance.Id)
            .Limit(limit)
            .ToListAsync(cancellation);
    }

    public async Task<IReadOnlySet<Guid>> FilterWaitingAsync(
        IReadOnlyCollection<Guid> ids,
        CancellationToken cancellation
    ) =>
        (
            await acceptances
                .Find(Builders<Acceptance>.Filter.In(acceptance => acceptance.Id, ids))
                .Project(acceptance => acceptance.Id)
                .ToListAsync(cancellation)
        ).ToHashSet();

    public Task ReplaceAsync(Acceptance acceptance, CancellationToken cancellation) =>
        acceptances.ReplaceOneAsync(known => known.Id == acceptance.Id, acceptance, cancellationToken: cancellation);

    public Task RemoveAsync(Guid id, CancellationToken cancellation) =>
        acceptances.DeleteOneAsync(acceptance => acceptance.Id == id, cancellation);

    public Task RecordAsync(ArticleStored stored, CancellationToken cancellation) =>
        this.stored.SubmitAsync(stored, cancellation);

    // The acceptances are deleted last, after the receipts are written.
    private async Task RecordAsync(IReadOnlyList<ArticleStored> confirmations, CancellationToken cancellation)
    {
        await WriteAsync([.. confirmations.SelectMany(ToUpdates)], cancellation);
        await acceptances.DeleteManyAsync(
            Builders<Acceptance>.Filter.In(
                acceptance => acceptance.Id,
                confirmations.Select(receipt => receipt.ReceiptId)
            ),
            cancellation
        );
    }

    // An article that Storage keeps as a copy of another one names that article. If it is stored as its own article
    // again, the name is removed.
    private static IEnumerable<UpdateOneModel<Row>> ToUpdates(ArticleStored receipt)
    {
        var raised = ToMaxUpdate("storedAs", receipt.Version, receipt.StoredAt, receipt.Path);
        var unset = new BsonDocument("partOf", "");
        // The field of earlier releases would keep the headline.
        if (receipt.Version == Erasure.Version)
            unset.Add("path", "");
        return receipt.ReceivedAs is { } part
            ?
            [
                Update(receipt.ArticleId, raised),
                Update(part, new BsonDocument("$set", new BsonDocument("partOf", receipt.ArticleId))),
            ]
            : [Update(receipt.ArticleId, raised.Add("$unset", unset))];
    }

    public Task RecordAsync(ArticleIndexed indexed, CancellationToken cancellation) =>
        raisings.SubmitAsync(new(indexed.ArticleId, "indexed", indexed.Version, indexed.IndexedAt), cancellation);

    public Task RecordAsync(ArticleVisible visible, CancellationToken cancellation) =>
        raisings.SubmitAsync(new(visible.ArticleId, "visible", visible.Version, visible.VisibleAt), cancellation);

    // Most steps that arrive together have the same version and time. One update writes all of these.
    private async Task RaiseAsync(IReadOnlyList<StepUpdate> all, CancellationToken cancellation)
    {
        var alike = all.Distinct().GroupBy(one => (one.Step, one.Version, one.At), one => one.Id).ToList();
        var result = await receipts.BulkWriteAsync(
            alike.Select(same => new UpdateManyModel<Row>(
                new BsonDocument("_id", new BsonDocument("$in", new BsonArray(same))),
                ToMaxUpdate(same.Key.Step, same.Key.Version, same.Key.At).Add(MongoWriteJournal.Stamp)
            )),
            new BulkWriteOptions { IsOrdered = false },
            cancellation
        );
        // An update of many documents creates none, so missing receipts are written one by one.
        if (result.MatchedCount < alike.Sum(same => same.Count()))
            await WriteAsync(
                [.. all.Select(one => Update(one.Id, ToMaxUpdate(one.Step, one.Version, one.At)))],
                cancellation
            );
    }

    public async Task<IReadOnlyList<ReceiptState>> ListReceiptsAsync(
        string after,
        int limit,
        CancellationToken cancellation
    ) =>
        [
            .. (
                await receipts
                    .Find(Builders<Row>.Filter.Gt(row => row.Id, after))
                    .SortBy(row => row.Id)
                    .Limit(limit)
                    .ToListAsync(cancellation)
            ).Select(row => row.ToReceipts()),
        ];

    public async Task<IReadOnlyList<ReceiptState>> ListReceiptsAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    ) =>
        (await receipts.Find(Builders<Row>.Filter.In(row => row.Id, ids)).ToListAsync(cancellation)).ConvertAll(row =>
            row.ToReceipts()
        );

    public Task<IReadOnlyList<string>> ListExpiredAsync(
        DateTimeOffset before,
        int limit,
        CancellationToken cancellation
    ) => MongoReceiptExpiry.ListAsync(receipts, before, limit, cancellation);

    public Task ExpireAsync(IReadOnlyList<string> ids, DateTimeOffset before, CancellationToken cancellation) =>
        MongoReceiptExpiry.ExpireAsync(receipts, ids, before, cancellation);

    public Task RestoreReceiptAsync(ReceiptState receipt, CancellationToken cancellation)
    {
        var members = new BsonDocument();
        if (receipt.Received is { } received)
            members["received"] = Time(received);
        if (receipt.Fingerprint is not null)
            members["fingerprint"] = receipt.Fingerprint;
        if (receipt.PartOf is not null)
            members["partOf"] = receipt.PartOf;
        AddStep("storedAs", receipt.Version, receipt.Stored, receipt.Path);
        AddStep("indexed", receipt.Indexed.Version, receipt.Indexed.At);
        AddStep("visible", receipt.Visible.Version, receipt.Visible.At);
        return WriteAsync([Update(receipt.Id, new BsonDocument("$set", members))], cancellation);

        void AddStep(string step, int version, DateTimeOffset? at, string? path = null)
        {
            if (at is { } time)
                members[step] = ToMaxUpdate(step, version, time, path)["$max"][step];
        }
    }

    private static BsonDateTime Time(DateTimeOffset time) => new(time.UtcDateTime);

    private async Task WriteAsync(IReadOnlyList<UpdateOneModel<Row>> all, CancellationToken cancellation)
    {
        var left = all;
        for (var attempt = 0; left.Count > 0; attempt++)
        {
            try
            {
                await receipts.BulkWriteAsync(left, new BulkWriteOptions { IsOrdered = false }, cancellation);
                left = [];
            }
            catch (MongoBulkWriteException<Row> exception) when (exception.HasOnlyDuplicates() && attempt == 0)
            {
                // Another process has just created these documents, so they can be updated now.
                left = [.. exception.WriteErrors.Select(error => left[error.Index])];
            }
        }
    }

    public Task<ReceiptState?> FindAsync(string articleId, CancellationToken cancellation) =>
        finds.SubmitAsync(articleId, cancellation);

    public async Task<IReadOnlyList<ReceiptState?>> FindAllAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    )
    {
        var found = await OfAsync(ids);
        var wholes = await OfAsync([.. found.Values.Select(receipt => receipt.PartOf).OfType<string>().Distinct()]);
        return
        [
            .. ids.Select(id =>
                found.GetValueOrDefault(id) is { PartOf: { } article } own && wholes.TryGetValue(article, out var whole)
                    ? whole with
                    {
                        Id = own.Id,
                        PartOf = article,
                        Received = own.Received,
                        Fingerprint = own.Fingerprint,
                    }
                    : found.GetValueOrDefault(id)
            ),
        ];

        async Task<Dictionary<string, ReceiptState>> OfAsync(IReadOnlyList<string> some) =>
            some.Count == 0
                ? []
                : (
                    await receipts
                        .Find(new BsonDocument("_id", new BsonDocument("$in", new BsonArray(some))))
                        .ToListAsync(cancellation)
                )
                    .ConvertAll(row => row.ToReceipts())
                    .ToDictionary(receipt => receipt.Id);
    }

    public async Task<int> CountWaitingAsync(string articleId, CancellationToken cancellation) =>
        (int)
            await acceptances.CountDocumentsAsync(
                new BsonDocument(
                    "$or",
                    new BsonArray
                    {
                        new BsonDocument("article._id", articleId),
                        new BsonDocument("order.articleId", articleId),
                    }
                ),
                cancellationToken: cancellation
            );

    public async Task<Backlog> GetBacklogAsync(CancellationToken cancellation) =>
        new(
            await acceptances.EstimatedDocumentCountAsync(cancellationToken: cancellation),
            await acceptances
                .Find(_ => true)
                .SortBy(acceptance => acceptance.Id)
                .Project(acceptance => (DateTimeOffset?)acceptance.ReceivedAt)
                .FirstOrDefaultAsync(cancellation)
        );

    public async Task<bool> IsEmptyAsync(CancellationToken cancellation) =>
        !await receipts.Find(_ => true).Limit(1).AnyAsync(cancellation);

    public async Task<string?> GetMissingAsync(CancellationToken cancellation)
    {
        await database.RunCommandAsync<BsonDocument>(new BsonDocument("ping", 1), cancellationToken: cancellation);
        return null;
    }
}
