using Broadsheet.Contracts;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// The partial indexes of the desk's lists. They use only fields that earlier releases wrote too, so no document needs
/// a migration.
/// </summary>
internal static class MongoArticleSubsets
{
    private const string DeskIndex = "desk";
    private const string Date = "article.firstPublished";
    private const string Desk = "{ $or: [{ isFromSource: false }, { isKeptByDesk: true }] }";
    private const string ByTime = "{ storedAt: 1, _id: 1 }";
    private const string Withdrawn = "{ 'article.status': 'Withdrawn' }";

    private static readonly string Unerased = $"'article.version': {{ $lt: {Erasure.Version} }}";
    private static readonly string Unpublished = $"{{ 'article.status': 'Withdrawn', {Unerased} }}";

    private static readonly Dictionary<ArticleSubset, (string Name, string Keys, string Condition)> Indexes = new()
    {
        [ArticleSubset.All] = ("unerased", ByTime, $"{{ {Unerased} }}"),
        [ArticleSubset.Embargoed] = (
            "embargoed",
            "{ 'article.embargo': 1 }",
            "{ 'article.embargo': { $exists: true } }"
        ),
        [ArticleSubset.Withdrawn] = ("withdrawn", ByTime, Withdrawn),
        [ArticleSubset.Killed] = ("killed", ByTime, "{ 'article.kill': { $exists: true } }"),
        [ArticleSubset.WithdrawnUnkilled] = (
            "unpublished",
            "{ 'article.kill.kind': 1, storedAt: 1, _id: 1 }",
            Unpublished
        ),
        [ArticleSubset.Unmigrated] = ("unmigrated", "{ firstPublicVersion: 1, storedAt: 1, _id: 1 }", Withdrawn),
        [ArticleSubset.WithProposals] = ("withProposals", ByTime, "{ 'others.isProposal': true }"),
        [ArticleSubset.WithDroppedEmbargo] = ("dropped", ByTime, "{ 'droppedEmbargo.end': { $exists: true } }"),
        [ArticleSubset.WithPlans] = ("withPlans", ByTime, "{ 'plans.time': { $exists: true } }"),
        [ArticleSubset.Live] = ("live", ByTime, "{ 'article.kind': 'Live' }"),
    };

    public static CreateIndexModel<StoredArticle>[] CreateIndexes() =>
        [
            .. Indexes.Values.Select(index => new CreateIndexModel<StoredArticle>(
                index.Keys,
                new CreateIndexOptions<StoredArticle> { Name = index.Name, PartialFilterExpression = index.Condition }
            )),
            new(
                $"{{ '{Date}': 1 }}",
                new CreateIndexOptions<StoredArticle> { Name = DeskIndex, PartialFilterExpression = Desk }
            ),
        ];

    /// <summary>Selects the desk's stories of a period. With a filter, MongoDB reads the whole index.</summary>
    public static FindOptions SelectDeskStories(DateTimeOffset since, DateTimeOffset before) =>
        new()
        {
            Hint = DeskIndex,
            Min = new(Date, since.UtcDateTime),
            Max = new(Date, before.UtcDateTime),
        };

    /// <summary>The same as <see cref="SelectDeskStories"/>, without an index.</summary>
    public static BsonArray ListDeskConditions(DateTimeOffset since, DateTimeOffset before) =>
        [BsonDocument.Parse(Desk), Compare(Date, "$gte", since.UtcDateTime), Compare(Date, "$lt", before.UtcDateTime)];

    /// <summary>The filter for the articles of a subset that follow a position.</summary>
    public static BsonDocument CreateFilter(ArticleSubset subset, ListPosition after, DateTimeOffset now)
    {
        var filter = subset switch
        {
            ArticleSubset.Pinned => Compare("article.pin", "$gt", 0),
            ArticleSubset.Embargoed => Compare("article.embargo", "$gt", now.UtcDateTime),
            ArticleSubset.WithdrawnUnkilled => BsonDocument.Parse(Unpublished).Add("article.kill.kind", BsonNull.Value),
            ArticleSubset.Unmigrated => BsonDocument.Parse(Withdrawn).Add("firstPublicVersion", BsonNull.Value),
            _ => BsonDocument.Parse(Indexes[subset].Condition),
        };
        var (follows, time) = (after.IsNewestFirst ? "$lt" : "$gt", after.StoredAt.UtcDateTime);
        return filter
            .AddRange(Compare("storedAt", follows + "e", time))
            .Add("$or", new BsonArray { Compare("storedAt", follows, time), Compare("_id", follows, after.Id) });
    }

    public static BsonDocument CreateSort(bool isNewestFirst) =>
        new() { ["storedAt"] = isNewestFirst ? -1 : 1, ["_id"] = isNewestFirst ? -1 : 1 };

    private static BsonDocument Compare(string field, string comparison, BsonValue value) =>
        new(field, new BsonDocument(comparison, value));
}
