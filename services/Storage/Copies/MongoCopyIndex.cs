using Broadsheet.Hosting.Concurrency;
using Broadsheet.Storage.Articles;
using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;
using static Broadsheet.Storage.Articles.MongoArticleStore;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Finds copies by keys in the collection <c>claims</c>, and near copies by the bands in <c>articles</c>.
/// </summary>
internal sealed class MongoCopyIndex : ICopyIndex
{
    private static readonly BsonDocument BandsOnly = new() { ["bands"] = 1, ["storedAt"] = 1 };

    private readonly IMongoCollection<StoredArticle> articles;
    private readonly IMongoCollection<ClaimDocument> claims;
    private readonly RequestBatcher<ClaimRequest, string> claimBatcher;
    private readonly RequestBatcher<SimilarityQuery, IReadOnlyList<string>> similarityBatcher;

    public MongoCopyIndex(IMongoDatabase database, IMongoCollection<StoredArticle> articles)
    {
        this.articles = articles;
        claimBatcher = new(ClaimKeysAsync);
        similarityBatcher = new(FindSimilarAsync);
        claims = database
            .GetCollection<ClaimDocument>("claims")
            .WithIndexes(
                new CreateIndexModel<ClaimDocument>(Builders<ClaimDocument>.IndexKeys.Ascending(claim => claim.Seen))
            );
    }

    private sealed record ClaimDocument(string Id, string Holder, DateTimeOffset Seen);

    private sealed record ClaimRequest(
        string Key,
        string Id,
        DateTimeOffset Since,
        DateTimeOffset Now,
        string? ReplaceableHolder
    );

    private sealed record SimilarityQuery(IReadOnlyList<long> Bands, string ExceptId, DateTimeOffset Since, int Limit);

    public async Task<CopyClaim?> ClaimKeysAsync(
        IReadOnlyList<string> keys,
        string id,
        DateTimeOffset since,
        DateTimeOffset now,
        string? replaceableHolder,
        CancellationToken cancellation
    )
    {
        foreach (var key in keys)
            if (
                await claimBatcher.SubmitAsync(new ClaimRequest(key, id, since, now, replaceableHolder), cancellation)
                    is var holder
                && holder != id
            )
                return new CopyClaim(key, holder);
        return null;
    }

    private async Task<IReadOnlyList<string>> ClaimKeysAsync(
        IReadOnlyList<ClaimRequest> requests,
        CancellationToken cancellation
    )
    {
        // Most keys are new, so an insert is tried first.
        var newKeys = requests.Index().DistinctBy(request => request.Item.Key).ToList();
        var existing = Enumerable.Range(0, requests.Count).Except(newKeys.Select(request => request.Index)).ToList();
        existing.AddRange(
            (
                await claims.InsertNewAsync(
                    newKeys.Select(request => new ClaimDocument(request.Item.Key, request.Item.Id, request.Item.Now)),
                    cancellation
                )
            ).Select(index => newKeys[index].Index)
        );
        var holders = requests.Select(request => request.Id).ToArray();
        if (existing.Count == 0)
            return holders;

        var refused = new List<int>();
        try
        {
            await claims.BulkWriteAsync(
                existing
                    .Select(index => requests[index])
                    .Select(request => new UpdateOneModel<ClaimDocument>(
                        new BsonDocument
                        {
                            ["_id"] = request.Key,
                            ["$or"] = new BsonArray
                            {
                                new BsonDocument("seen", new BsonDocument("$lt", ToBsonTime(request.Since))),
                                WhereIn("holder", new[] { request.Id, request.ReplaceableHolder }.OfType<string>()),
                            },
                        },
                        new BsonDocument
                        {
                            ["$set"] = new BsonDocument("holder", request.Id),
                            ["$max"] = new BsonDocument("seen", ToBsonTime(request.Now)),
                        }
                    )
                    {
                        IsUpsert = true,
                    }),
                new BulkWriteOptions { IsOrdered = false },
                cancellation
            );
        }
        catch (MongoBulkWriteException<ClaimDocument> exception) when (exception.HasOnlyDuplicates())
        {
            refused.AddRange(exception.WriteErrors.Select(error => existing[error.Index]));
        }
        foreach (var (key, id, since, now, replaceableHolder) in refused.Select(index => requests[index]).Distinct())
        {
            var holder = await ClaimKeysAsync(key, id, since, now, replaceableHolder, cancellation);
            foreach (var index in refused.Where(index => requests[index].Key == key && requests[index].Id == id))
                holders[index] = holder;
        }
        return holders;
    }

    // A duplicate key error means that another id holds the key or has just claimed it. The second query returns the
    // holder.
    private async Task<string> ClaimKeysAsync(
        string key,
        string id,
        DateTimeOffset since,
        DateTimeOffset now,
        string? replaceableHolder,
        CancellationToken cancellation
    )
    {
        for (var attempt = 0; ; attempt++)
        {
            try
            {
                await claims.UpdateOneAsync(
                    claim =>
                        claim.Id == key
                        && (claim.Seen < since || claim.Holder == id || claim.Holder == replaceableHolder),
                    Builders<ClaimDocument>.Update.Set(claim => claim.Holder, id).Max(claim => claim.Seen, now),
                    new UpdateOptions { IsUpsert = true },
                    cancellation
                );
                return id;
            }
            catch (MongoWriteException exception)
                when (exception.WriteError.Category == ServerErrorCategory.DuplicateKey)
            {
                if (
                    attempt < 3
                    && await claims.FindOneAndUpdateAsync(
                        claim => claim.Id == key && claim.Seen >= since && claim.Holder != replaceableHolder,
                        Builders<ClaimDocument>.Update.Max(claim => claim.Seen, now),
                        cancellationToken: cancellation
                    )
                        is { } taken
                )
                    return taken.Holder;
                if (attempt >= 3)
                    throw;
            }
        }
    }

    public Task<IReadOnlyList<string>> FindSimilarAsync(
        IReadOnlyList<long> bands,
        string exceptId,
        DateTimeOffset storedSince,
        int limit,
        CancellationToken cancellation
    ) => similarityBatcher.SubmitAsync(new SimilarityQuery(bands, exceptId, storedSince, limit), cancellation);

    private async Task<IReadOnlyList<IReadOnlyList<string>>> FindSimilarAsync(
        IReadOnlyList<SimilarityQuery> queries,
        CancellationToken cancellation
    )
    {
        // Filters by band only, because few articles share one. With time and order in the query, the server took five
        // times as long.
        var filter = WhereIn("bands", queries.SelectMany(query => query.Bands).Distinct())
            .Add("bands.0", new BsonDocument("$exists", true));
        var candidates = (await articles.Find(filter).Project<BsonDocument>(BandsOnly).ToListAsync(cancellation))
            .Select(row =>
                (
                    Id: row["_id"].AsString,
                    Bands: row["bands"].AsBsonArray.Select(band => band.ToInt64()).ToList(),
                    StoredAt: new DateTimeOffset(row["storedAt"].ToUniversalTime())
                )
            )
            .OrderByDescending(article => article.StoredAt)
            .ThenBy(article => article.Id, StringComparer.Ordinal)
            .ToList();
        return
        [
            .. queries.Select(query =>
                candidates
                    .Where(article =>
                        article.Id != query.ExceptId
                        && article.StoredAt >= query.Since
                        && article.Bands.Any(query.Bands.Contains)
                    )
                    .Take(query.Limit)
                    .Select(article => article.Id)
                    .ToList()
            ),
        ];
    }

    public async Task<IReadOnlyList<StoredClaim>> FindClaimsAsync(
        IReadOnlyList<string> keys,
        CancellationToken cancellation
    )
    {
        var found =
            keys.Count == 0 ? [] : await claims.Find(MongoArticleStore.WhereIn("_id", keys)).ToListAsync(cancellation);
        return [.. found.Select(claim => new StoredClaim(claim.Id, claim.Holder, claim.Seen))];
    }

    /// <summary>Claims in the order of their keys, beginning after one.</summary>
    public async Task<IReadOnlyList<StoredClaim>> FindClaimsAfterAsync(
        string key,
        int limit,
        CancellationToken cancellation
    )
    {
        var found = await claims
            .Find(Builders<ClaimDocument>.Filter.Gt(claim => claim.Id, key))
            .SortBy(claim => claim.Id)
            .Limit(limit)
            .ToListAsync(cancellation);
        return [.. found.Select(claim => new StoredClaim(claim.Id, claim.Holder, claim.Seen))];
    }

    public async Task DeleteAsync(DateTimeOffset before, CancellationToken cancellation)
    {
        await claims.DeleteManyAsync(claim => claim.Seen < before, cancellation);
        await articles.UpdateManyAsync(
            Builders<StoredArticle>.Filter.Exists("bands.0")
                & Builders<StoredArticle>.Filter.Lt(article => article.StoredAt, before),
            Builders<StoredArticle>.Update.Set(article => article.Bands, []),
            cancellationToken: cancellation
        );
    }

    private static BsonDateTime ToBsonTime(DateTimeOffset time) => new(time.UtcDateTime);
}
