using Broadsheet.Contracts;
using Broadsheet.Stores;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>Writes the articles of the read model in MongoDB. An older version never replaces a newer one.</summary>
internal sealed class MongoArticleWriter(IMongoCollection<ArticleRow> articles)
{
    private const int DuplicateKey = 11000;

    // Each takes one of the driver's hundred connections, which pages need too.
    private const int MaxConcurrentWrites = 32;

    private static readonly FindOneAndUpdateOptions<ArticleRow> ReplaceOrInsert = new()
    {
        IsUpsert = true,
        ReturnDocument = ReturnDocument.Before,
    };

    /// <summary>
    /// Stores versions and returns the results in their order. Different articles are written at the same time, so that
    /// they share the wait for the journal.
    /// </summary>
    public async Task<IReadOnlyList<(StoredVersion Stored, SectionChange Change, ArticleRow? Before)>> StoreAsync(
        IReadOnlyList<ArticlePublished> published,
        bool rewrite,
        CancellationToken cancellation
    )
    {
        var inserted = published.Count > 1 ? await InsertUnknownAsync(published, cancellation) : [];
        var results = new (StoredVersion, SectionChange, ArticleRow?)[published.Count];
        await Parallel.ForEachAsync(
            published.Index().GroupBy(version => version.Item.Article.Id),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentWrites, CancellationToken = cancellation },
            async (versions, stopping) =>
            {
                foreach (var (index, version) in versions)
                    results[index] =
                        index == versions.First().Index && inserted.Contains(version)
                            ? (new StoredVersion(version.Article, []), SectionChange.Describes, null)
                            : await StoreAsync(version, rewrite, stopping);
            }
        );
        return results;
    }

    /// <summary>Forgets the lists that an article was in before its current version.</summary>
    public Task ClearListsBeforeAsync(string id, CancellationToken cancellation) =>
        articles.UpdateOneAsync(
            new BsonDocument("_id", id),
            new BsonDocument("$set", new BsonDocument("listsBefore", new BsonArray())),
            cancellationToken: cancellation
        );

    /// <summary>
    /// Inserts all unknown articles in one write and returns them. Floods and rebuilds consist almost only of these.
    /// </summary>
    private async Task<HashSet<object>> InsertUnknownAsync(
        IReadOnlyList<ArticlePublished> published,
        CancellationToken cancellation
    )
    {
        var candidates = published.DistinctBy(version => version.Article.Id).ToList();
        var existing = await articles.InsertNewAsync(
            candidates.Select(version => ArticleRow.Create(version)),
            cancellation
        );
        return new(candidates.Where((_, index) => !existing.Contains(index)), ReferenceEqualityComparer.Instance);
    }

    /// <summary>
    /// Replaces an older version atomically. <c>Before</c> is the row that was there, whether it was replaced or not.
    /// </summary>
    private async Task<(StoredVersion Stored, SectionChange Change, ArticleRow? Before)> StoreAsync(
        ArticlePublished version,
        bool rewrite,
        CancellationToken cancellation
    )
    {
        var row = ArticleRow.Create(version);
        var before = await ReplaceOlderAsync(row, rewrite, cancellation);
        var (stored, change) = Compare(version.Article, row, before, rewrite);
        return (stored, change, before);
    }

    // If nothing was replaced, a process may have crashed between writing the article and its sections, so these count
    // as changed. If the sections' data is the same as in the version before, that version has updated them, or its
    // event is redelivered.
    private static (StoredVersion, SectionChange) Compare(
        Article article,
        ArticleRow row,
        ArticleRow? before,
        bool rewrite
    )
    {
        if (before is null)
            return (new StoredVersion(article, []), SectionChange.Describes);
        // The old row may be unreadable.
        if (rewrite && before.Version <= row.Version)
            return (new StoredVersion(article, before.Lists), SectionChange.Moved);
        if (before.Version >= row.Version)
            return (
                new StoredVersion(ArticleRow.Parse(before.Article), before.ListsBefore)
                {
                    UpdatedBefore = before.UpdatedBefore,
                },
                SectionChange.Moved
            );
        var summary = ArticleRow.Parse(before.Summary);
        return (
            StoredVersion.Replacing(summary, before.Lists, article),
            !before.Lists.SequenceEqual(row.Lists) || before.FirstPublished != row.FirstPublished ? SectionChange.Moved
            : summary.Language == article.Language && summary.Section.SequenceEqual(article.Section)
                ? SectionChange.None
            : SectionChange.Describes
        );
    }

    private async Task<ArticleRow?> ReplaceOlderAsync(ArticleRow row, bool rewrite, CancellationToken cancellation)
    {
        var replacement = new BsonDocument(
            "$mergeObjects",
            new BsonArray
            {
                new BsonDocument("$literal", row.ToBsonDocument()),
                new BsonDocument("updatedBefore", "$updated"),
                new BsonDocument("firstPublishedBefore", "$firstPublished"),
                new BsonDocument(
                    "listsBefore",
                    new BsonDocument("$ifNull", new BsonArray { "$lists", new BsonArray() })
                ),
            }
        );
        var isNewer = new BsonDocument(
            rewrite ? "$lte" : "$lt",
            new BsonArray { new BsonDocument("$ifNull", new BsonArray { "$version", 0 }), row.Version }
        );
        var update = new BsonDocument(
            "$replaceWith",
            new BsonDocument("$cond", new BsonArray { isNewer, replacement, "$$ROOT" })
        );
        while (true)
        {
            try
            {
                return await articles.FindOneAndUpdateAsync(
                    new BsonDocument("_id", row.Id),
                    new PipelineUpdateDefinition<ArticleRow>(new[] { update }),
                    ReplaceOrInsert,
                    cancellation
                );
            }
            catch (MongoCommandException exception) when (exception.Code == DuplicateKey)
            {
                // Another process has just inserted the article: try again.
            }
        }
    }
}
