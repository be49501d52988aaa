using Broadsheet.Contracts;
using Broadsheet.Hosting.Concurrency;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Reads the articles of the read model in MongoDB. Summaries, which are articles without their bodies, are cached by
/// their versions.
/// </summary>
internal sealed class MongoArticleReader : IDisposable
{
    // Constant documents, because the driver compiles an expression again for each query.
    private static readonly BsonDocument NewestFirst = new() { ["firstPublished"] = -1, ["_id"] = 1 };
    private static readonly BsonDocument OldestFirst = new() { ["firstPublished"] = 1, ["_id"] = -1 };
    private static readonly BsonDocument LatestNoteFirst = new() { ["notedAt"] = -1, ["_id"] = 1 };
    private static readonly BsonDocument HasNote = new("notedAt", new BsonDocument("$gte", DateTime.MinValue));
    private static readonly BsonDocument VersionOnly = new("version", 1);
    private static readonly BsonDocument ArticleOnly = new("article", 1);
    private static readonly BsonDocument SummaryOnly = new("summary", 1);

    // More than the articles of all pages in one batch, so that one response holds them all.
    private static readonly FindOptions InOneBatch = new() { BatchSize = 1_000 };

    private readonly IMongoCollection<ArticleRow> articles;
    private readonly MongoDayCounts dayCounts;
    private readonly RequestBatcher<
        (string Id, IReadOnlyList<string> Others),
        (string? Article, IReadOnlyList<(string Id, int Version)> Others)
    > findBatcher;
    private readonly RequestBatcher<(string List, int Take), IReadOnlyList<(string Id, int Version)>> firstRowsBatcher;
    private readonly SummaryCache summaries = new();

    public MongoArticleReader(IMongoCollection<ArticleRow> articles, MongoDayCounts dayCounts)
    {
        (this.articles, this.dayCounts) = (articles, dayCounts);
        findBatcher = new(FindAsync, runsFirstInline: true);
        firstRowsBatcher = new(ReadFirstRowsAsync, runsFirstInline: true);
    }

    /// <summary>An article with its body, and others without; null for an unknown one.</summary>
    public async Task<(Article? Article, IReadOnlyList<Article> Others)> FindAsync(
        string id,
        IReadOnlyList<string> others,
        CancellationToken cancellation
    )
    {
        var (article, versions) = await findBatcher.SubmitAsync((id, others), cancellation);
        return (article is null ? null : ArticleRow.Parse(article), await ReadSummariesAsync(versions, cancellation));
    }

    // One query for all pages that were requested during the previous query: the articles of the pages, and the
    // versions of their related articles.
    private async Task<IReadOnlyList<(string? Article, IReadOnlyList<(string Id, int Version)> Others)>> FindAsync(
        IReadOnlyList<(string Id, IReadOnlyList<string> Others)> requests,
        CancellationToken cancellation
    )
    {
        var idsWithBody = requests.Select(request => request.Id).ToHashSet();
        var hasBody = new BsonDocument(
            "$in",
            new BsonArray { "$_id", new BsonDocument("$literal", new BsonArray(idsWithBody)) }
        );
        var fields = new BsonDocument
        {
            ["version"] = 1,
            ["article"] = new BsonDocument("$cond", new BsonArray { hasBody, "$article", "$$REMOVE" }),
        };
        var rows = (
            await articles
                .Find(ByIds(requests.SelectMany(request => request.Others).Concat(idsWithBody).Distinct()), InOneBatch)
                .Project<BsonDocument>(fields)
                .ToListAsync(cancellation)
        ).ToDictionary(row => row["_id"].AsString);
        return
        [
            .. requests.Select(request =>
                (rows.GetValueOrDefault(request.Id)?["article"].AsString, SelectVersions(rows, request.Others))
            ),
        ];
    }

    /// <summary>Articles of a list, the newest first.</summary>
    public async Task<IReadOnlyList<Article>> ListAsync(
        string list,
        int skip,
        int take,
        bool bodies,
        CancellationToken cancellation
    )
    {
        if (!bodies && skip == 0)
            return await ReadSummariesAsync(
                await firstRowsBatcher.SubmitAsync((list, take), cancellation),
                cancellation
            );
        var start =
            skip <= DayCount.MaxWalk
                ? (DayCount.MaxTime, skip)
                : DayCount.Locate(await dayCounts.ReadAsync(list, cancellation), skip);
        if (start is not var (until, rest))
            return [];
        var page = FindNewest(list, rest, take, until);
        if (bodies)
            return (await page.Project<BsonDocument>(ArticleOnly).ToListAsync(cancellation)).ConvertAll(row =>
                ArticleRow.Parse(row["article"].AsString)
            );
        return await ReadSummariesAsync(
            (await page.Project<BsonDocument>(VersionOnly).ToListAsync(cancellation)).ConvertAll(VersionOf),
            cancellation
        );
    }

    /// <inheritdoc cref="IReadModel.ListAdjacentAsync"/>
    public async Task<IReadOnlyList<Article>> ListAdjacentAsync(
        string list,
        Article article,
        bool isNewer,
        int take,
        CancellationToken cancellation
    )
    {
        var time = new BsonDateTime(article.FirstPublished.ToUnixTimeMilliseconds());
        var otherSide = new BsonDocument
        {
            ["firstPublished"] = time,
            ["_id"] = new BsonDocument(isNewer ? "$gte" : "$lte", article.Id),
        };
        var filter = new BsonDocument
        {
            ["lists"] = list,
            ["firstPublished"] = new BsonDocument(isNewer ? "$gte" : "$lte", time),
            ["$nor"] = new BsonArray { otherSide },
        };
        var nearest = articles.Find(filter).Sort(isNewer ? OldestFirst : NewestFirst).Limit(take);
        var rows = await nearest.Project<BsonDocument>(VersionOnly).ToListAsync(cancellation);
        return await ReadSummariesAsync(rows.ConvertAll(VersionOf), cancellation);
    }

    private IFindFluent<ArticleRow, ArticleRow> FindNewest(
        string list,
        int skip,
        int take,
        long until = DayCount.MaxTime
    ) =>
        articles
            .Find(
                new BsonDocument
                {
                    ["lists"] = list,
                    ["firstPublished"] = new BsonDocument("$lte", new BsonDateTime(until)),
                }
            )
            .Sort(NewestFirst)
            .Skip(skip)
            .Limit(take);

    // One query for all pages that need the same list. A change of one article often makes many pages new, and most of
    // them show the newest articles and breaking news.
    private async Task<IReadOnlyList<IReadOnlyList<(string Id, int Version)>>> ReadFirstRowsAsync(
        IReadOnlyList<(string List, int Take)> requests,
        CancellationToken cancellation
    )
    {
        var queries = requests
            .Distinct()
            .ToDictionary(
                request => request,
                request =>
                    FindNewest(request.List, 0, request.Take)
                        .Project<BsonDocument>(VersionOnly)
                        .ToListAsync(cancellation)
            );
        var rows = new Dictionary<(string List, int Take), IReadOnlyList<(string Id, int Version)>>();
        foreach (var (request, query) in queries)
            rows[request] = (await query).ConvertAll(VersionOf);
        return [.. requests.Select(request => rows[request])];
    }

    /// <summary>Corrected articles of a list without their bodies, from a time of correction backwards.</summary>
    public async Task<IReadOnlyList<Article>> ListCorrectedAsync(
        string list,
        long until,
        int skip,
        int take,
        CancellationToken cancellation
    ) =>
        (
            await articles
                .Find(
                    new BsonDocument
                    {
                        ["lists"] = list,
                        ["notedAt"] = new BsonDocument
                        {
                            ["$gte"] = DateTime.MinValue,
                            ["$lte"] = new BsonDateTime(until),
                        },
                    }
                )
                .Sort(LatestNoteFirst)
                .Skip(skip)
                .Limit(take)
                .Project<BsonDocument>(SummaryOnly)
                .ToListAsync(cancellation)
        ).ConvertAll(row => ArticleRow.Parse(row["summary"].AsString));

    /// <summary>
    /// The versions of the newest articles of several lists, by one query: ten lists of twelve articles take 4.0 ms of
    /// database time, separate queries 7.7 ms.
    /// </summary>
    public async Task<IReadOnlyList<IReadOnlyList<(string Id, int Version)>>> ReadVersionsAsync(
        IReadOnlyList<(string List, int Take)> queries,
        CancellationToken cancellation
    )
    {
        var pipelines = new List<BsonDocument[]>();
        foreach (var (index, (list, take)) in queries.Index())
        {
            BsonDocument[] steps =
            [
                new("$match", new BsonDocument("lists", list)),
                new("$sort", NewestFirst),
                new("$limit", take),
                new(
                    "$group",
                    new BsonDocument
                    {
                        ["_id"] = new BsonDocument("$literal", index),
                        ["ids"] = new BsonDocument("$push", "$_id"),
                        ["versions"] = new BsonDocument("$push", "$version"),
                    }
                ),
            ];
            pipelines.Add(steps);
        }
        // A list without articles is not in the result.
        var versions = (await articles.AggregateAllAsync(pipelines, cancellation)).ToDictionary(
            row => row["_id"].AsInt32,
            row =>
                row["ids"]
                    .AsBsonArray.Zip(row["versions"].AsBsonArray, (id, version) =>
                        (Id: id.AsString, Version: version.AsInt32)
                    )
                    .ToList()
        );
        return [.. queries.Select((_, index) => versions.GetValueOrDefault(index) ?? [])];
    }

    /// <summary>The known articles among these ids, in their order, without their bodies.</summary>
    public async Task<IReadOnlyList<Article>> FindAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        await ReadSummariesAsync(SelectVersions(await ReadVersionRowsAsync(ids, cancellation), ids), cancellation);

    /// <summary>The versions of the known articles among these ids.</summary>
    public async Task<IReadOnlyDictionary<string, int>> FindVersionsAsync(
        IEnumerable<string> ids,
        CancellationToken cancellation
    ) =>
        (await ReadVersionRowsAsync(ids, cancellation)).ToDictionary(
            row => row.Key,
            row => row.Value["version"].AsInt32
        );

    private async Task<Dictionary<string, BsonDocument>> ReadVersionRowsAsync(
        IEnumerable<string> ids,
        CancellationToken cancellation
    ) =>
        (await articles.Find(ByIds(ids)).Project<BsonDocument>(VersionOnly).ToListAsync(cancellation)).ToDictionary(
            row => row["_id"].AsString
        );

    // Versions of the known articles, in the order of the ids.
    private static IReadOnlyList<(string Id, int Version)> SelectVersions(
        Dictionary<string, BsonDocument> rows,
        IReadOnlyList<string> ids
    ) => [.. ids.Select(rows.GetValueOrDefault).OfType<BsonDocument>().Select(VersionOf)];

    /// <summary>Reads articles without their bodies, from the cache if it has these versions.</summary>
    public ValueTask<IReadOnlyList<Article>> ReadSummariesAsync(
        IReadOnlyList<(string Id, int Version)> versions,
        CancellationToken cancellation
    ) =>
        summaries.GetOrReadAsync(versions, async ids =>
            (await articles.Find(ByIds(ids)).Project<BsonDocument>(SummaryOnly).ToListAsync(cancellation)).ConvertAll(
                row => ArticleRow.Parse(row["summary"].AsString)
            )
        );

    /// <summary>Caches the summary of a version that this process has just written.</summary>
    public void AddSummary(Article article) => summaries.Add(article);

    private static (string Id, int Version) VersionOf(BsonDocument row) =>
        (row["_id"].AsString, row["version"].AsInt32);

    /// <summary>Articles that were first published in a time range, without their bodies, the newest first.</summary>
    public async Task<IReadOnlyList<Article>> ListPublishedAsync(
        DateTimeOffset from,
        DateTimeOffset to,
        int skip,
        int take,
        CancellationToken cancellation
    ) =>
        (
            await articles
                .Find(row =>
                    row.Status == ArticleStatus.Published && row.FirstPublished >= from && row.FirstPublished < to
                )
                .Sort(Builders<ArticleRow>.Sort.Descending(row => row.FirstPublished).Ascending(row => row.Id))
                .Skip(skip)
                .Limit(take)
                .Project(row => row.Summary)
                .ToListAsync(cancellation)
        ).ConvertAll(ArticleRow.Parse);

    /// <summary>Creates the indexes that the queries use.</summary>
    public async Task CreateIndexesAsync(CancellationToken cancellation)
    {
        await articles.Indexes.CreateOneAsync(
            new CreateIndexModel<ArticleRow>(
                Builders<ArticleRow>
                    .IndexKeys.Ascending(row => row.Status)
                    .Descending(row => row.FirstPublished)
                    .Ascending(row => row.Id)
                    .Ascending(row => row.StoredAt)
            ),
            cancellationToken: cancellation
        );
        // Includes the version, so that a list is read from the index alone.
        await articles.Indexes.CreateOneAsync(
            new CreateIndexModel<ArticleRow>(
                Builders<ArticleRow>
                    .IndexKeys.Ascending(row => row.Lists)
                    .Descending(row => row.FirstPublished)
                    .Ascending(row => row.Id)
                    .Ascending(row => row.Version)
            ),
            cancellationToken: cancellation
        );
        await articles.Indexes.CreateOneAsync(
            new CreateIndexModel<ArticleRow>(
                new BsonDocument("lists", 1).AddRange(LatestNoteFirst),
                new CreateIndexOptions<ArticleRow> { Name = "corrected", PartialFilterExpression = HasNote }
            ),
            cancellationToken: cancellation
        );
        await DropIndexAsync("lists_1_firstPublished_-1__id_1", cancellation);
    }

    // Drops an index of an earlier release.
    private async Task DropIndexAsync(string name, CancellationToken cancellation)
    {
        try
        {
            await articles.Indexes.DropOneAsync(name, cancellation);
        }
        catch (MongoCommandException exception) when (exception.CodeName is "IndexNotFound" or "NamespaceNotFound")
        {
            // Already dropped, or never created.
        }
    }

    private static BsonDocument ByIds(IEnumerable<string> ids) =>
        new("_id", new BsonDocument("$in", new BsonArray(ids)));

    public void Dispose() => summaries.Dispose();
}
