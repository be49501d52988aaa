using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Storage.Copies;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using Broadsheet.Stores;
using Broadsheet.Stores.Backup;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Storage.Articles;

/// <summary>Stores articles in a SQLite file. Times are milliseconds since 1970, so that they sort.</summary>
internal sealed class SqliteArticleStore : IArticleStore, IDisposable
{
    private readonly SqliteDatabase database;
    private readonly SqliteCopyIndex copyIndex;

    public SqliteArticleStore(string path, ILogger<SqliteArticleStore>? logger = null)
    {
        database = SqliteDatabase.OpenPrimary(
            path,
            SqliteArticleSchema.Current + SqliteArticleSubsets.Schema + SqliteLivePostStore.Schema,
            [SqliteArticleSchema.NumberMigration],
            logger
        );
        FilterIndex = new SqliteFilterIndex(database);
        copyIndex = new SqliteCopyIndex(database);
        Journal = new SqliteWriteJournal(database, ("articles", "articles"), ("live-posts", "live_posts"));
        Posts = new SqliteLivePostStore(database);
        MediumUses = new SqliteMediumUses(database, logger);
    }

    public ICopyIndex CopyIndex => copyIndex;

    public IFilterIndex FilterIndex { get; }

    public IMediumUses MediumUses { get; }

    /// <summary>The file, for the other tables in it.</summary>
    public SqliteDatabase Database => database;

    /// <summary>The writes of articles and posts, for backups.</summary>
    public WriteJournal Journal { get; }

    /// <summary>The posts of live blogs, in the same file.</summary>
    public SqliteLivePostStore Posts { get; }

    // Rows are read on the writer connection, and parsed outside of it by the caller.
    public async Task<StoredArticle?> FindAsync(string id, CancellationToken cancellation) => (
            await database.ReadOnWriterAsync(
                connection =>
                    connection.Query(
                        ReadRow,
                        """
                        SELECT json, announced FROM articles
                        WHERE id = $id OR id = (SELECT article FROM copies WHERE copies.id = $id)
                        ORDER BY id <> $id LIMIT 1
                        """,
                        ("$id", id)
                    ),
                cancellation
            )
        ).Select(ParseArticle).SingleOrDefault();

    public Task<IReadOnlyList<StoredArticle>> FindAllAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        QueryArticlesAsync(
            "SELECT json, announced FROM articles WHERE id IN (SELECT value FROM json_each($ids))",
            ("$ids", JsonSerializer.Serialize(ids))
        );

    public async Task<bool> SaveAsync(StoredArticle next, StoredArticle? replaced, CancellationToken cancellation)
    {
        var saved = await WriteArticleAsync(next, replaced, cancellation);
        await copyIndex.WriteFullBucketsAsync(cancellation);
        return saved;
    }

    private Task<bool> WriteArticleAsync(StoredArticle next, StoredArticle? replaced, CancellationToken cancellation)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(next, ExtensibleRecord.StoredJson);
        var replacedJson =
            replaced is not null && replaced.Article.Version != next.Article.Version
                ? JsonSerializer.SerializeToUtf8Bytes(replaced.ToEarlierVersion(), ExtensibleRecord.StoredJson)
                : null;
        return database.WriteAsync(
            connection =>
            {
                if (replaced is null)
                {
                    if (
                        connection.Execute(
                            """
                            INSERT OR IGNORE INTO articles (id, revision, version, announced, stored_at, json)
                            VALUES ($id, $revision, $version, $announced, $stored, CAST($json AS TEXT))
                            """,
                            ("$id", next.Id),
                            ("$revision", next.Revision),
                            ("$version", next.Article.Version),
                            ("$announced", next.Announced),
                            ("$stored", next.StoredAt.ToUnixTimeMilliseconds()),
                            ("$json", json)
                        ) == 0
                    )
                        return false;
                    UpdateLookupTables(connection, next, null);
                    return true;
                }
                if (
                    connection.Execute(
                        """
                        UPDATE articles SET revision = $revision, version = $version,
                            announced = iif($version = version, announced, $announced),
                            stored_at = $stored, json = CAST($json AS TEXT)
                        WHERE id = $id AND revision = $replaced
                        """,
                        ("$id", next.Id),
                        ("$revision", next.Revision),
                        ("$version", next.Article.Version),
                        ("$announced", next.Announced),
                        ("$stored", next.StoredAt.ToUnixTimeMilliseconds()),
                        ("$json", json),
                        ("$replaced", replaced.Revision)
                    ) == 0
                )
                    return false;
                if (replacedJson is not null)
                    connection.Execute(
                        """
                        INSERT OR REPLACE INTO versions (id, version, json)
                        VALUES ($id, $version, CAST($json AS TEXT))
                        """,
                        ("$id", replaced.Id),
                        ("$version", replaced.Article.Version),
                        ("$json", replacedJson)
                    );
                UpdateLookupTables(connection, next, replaced);
                return true;
            },
            cancellation
        );
    }

    // Updates the tables for lookups by copy id, by band and by filter, in the same transaction.
    private void UpdateLookupTables(SqliteConnection connection, StoredArticle next, StoredArticle? replaced)
    {
        foreach (var copyId in replaced?.Copies.Where(id => !next.Has(id)) ?? [])
            connection.Execute(
                "DELETE FROM copies WHERE id = $id AND article = $article",
                ("$id", copyId),
                ("$article", next.Id)
            );
        foreach (var copyId in next.Copies.Where(id => replaced?.Has(id) != true))
            connection.Execute(
                "INSERT OR REPLACE INTO copies (id, article) VALUES ($id, $article)",
                ("$id", copyId),
                ("$article", next.Id)
            );
        copyIndex.UpdateBands(connection, next, replaced);
        SqliteFilterIndex.Update(connection, next, replaced);
    }

    public Task<IReadOnlyList<StoredArticle>> FindDueAsync(
        DateTimeOffset until,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryArticlesAsync(
            """
            SELECT json, announced FROM articles
            WHERE json_extract(json, '$.due') IS NOT NULL AND json_extract(json, '$.due') <= $until
            ORDER BY json_extract(json, '$.due') LIMIT $limit
            """,
            ("$until", until.ToUnixTimeMilliseconds()),
            ("$limit", limit)
        );

    public Task<IReadOnlyList<StoredArticle>> FindPinnedAsync(CancellationToken cancellation) =>
        QueryArticlesAsync(
            "SELECT json, announced FROM articles WHERE json_extract(json, '$.article.pin') IS NOT NULL"
        );

    public Task<IReadOnlyList<StoredArticle>> FindByMediumAsync(
        string mediumId,
        CancellationToken cancellation,
        int limit = int.MaxValue
    ) =>
        QueryArticlesAsync(
            $"SELECT json, announced FROM articles WHERE {SqliteMediumUses.ArticleHasMedium} LIMIT $limit",
            ("$id", mediumId),
            ("$limit", limit)
        );

    public Task<IReadOnlyList<StoredArticle>> FindByStoryAsync(
        string story,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryArticlesAsync(
            "SELECT json, announced FROM articles WHERE json_extract(json, '$.article.story') = $story LIMIT $limit",
            ("$story", story),
            ("$limit", limit)
        );

    public async Task DeleteHistoryAsync(string id, bool keepsClaims, CancellationToken cancellation)
    {
        await database.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    DELETE FROM versions WHERE id = $id;
                    DELETE FROM claims WHERE NOT $keepsClaims AND holder = $id;
                    DELETE FROM medium_uses WHERE article = $id
                    """,
                    ("$id", id),
                    ("$keepsClaims", keepsClaims)
                ),
            cancellation
        );
        database.EmptyLog();
    }

    public Task MarkAnnouncedAsync(string id, int version, CancellationToken cancellation) =>
        database.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE articles SET announced = 1 WHERE id = $id AND version = $version",
                    ("$id", id),
                    ("$version", version)
                ),
            cancellation
        );

    public Task<IReadOnlyList<StoredArticle>> FindUnannouncedAsync(
        DateTimeOffset storedBefore,
        DateTimeOffset now,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryArticlesAsync(
            """
            SELECT json, announced FROM articles WHERE announced = 0
            AND iif(
                json_extract(json, '$.article.embargo') IS NULL
                    OR json_extract(json, '$.article.status') = 'Withdrawn',
                stored_at < $before,
                unixepoch(json_extract(json, '$.article.embargo')) <= $now
            )
            ORDER BY stored_at LIMIT $limit
            """,
            ("$before", storedBefore.ToUnixTimeMilliseconds()),
            ("$now", now.ToUnixTimeSeconds()),
            ("$limit", limit)
        );

    // No row is ever deleted, so the highest number is the total.
    public Task<ArticleCounts> CountArticlesAsync(DateTimeOffset now, CancellationToken cancellation) =>
        Task.FromResult(
            database.Read(connection =>
                connection
                    .Query(
                        row => new ArticleCounts(
                            row.GetInt64(0),
                            row.GetInt64(1),
                            new Backlog(
                                row.GetInt64(2),
                                row.IsDBNull(3) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3))
                            )
                        ),
                        """
                        SELECT (SELECT coalesce(max(number), 0) FROM articles),
                            count(*) FILTER (WHERE held), count(*) FILTER (WHERE NOT held),
                            min(stored_at) FILTER (WHERE NOT held)
                        FROM (
                            SELECT stored_at, json_extract(json, '$.article.status') != 'Withdrawn'
                                AND coalesce(unixepoch(json_extract(json, '$.article.embargo')) > $now, 0) AS held
                            FROM articles WHERE announced = 0
                        )
                        """,
                        ("$now", now.ToUnixTimeSeconds())
                    )
                    .Single()
            )
        );

    public Task<IReadOnlyList<StoredArticle>> FindStoredAfterAsync(
        DateTimeOffset storedAt,
        string id,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryArticlesAsync(
            """
            SELECT json, announced FROM articles
            WHERE (stored_at, id) > ($stored, $id) ORDER BY stored_at, id LIMIT $limit
            """,
            ("$stored", storedAt.ToUnixTimeMilliseconds()),
            ("$id", id),
            ("$limit", limit)
        );

    public Task<IReadOnlyList<StoredArticle>> ListAsync(
        ArticleSubset subset,
        ListPosition after,
        int limit,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        QueryArticlesAsync(
            SqliteArticleSubsets.CreateQuery(subset, after.IsNewestFirst),
            ("$stored", after.StoredAt.ToUnixTimeMilliseconds()),
            ("$id", after.Id),
            ("$now", now.ToUnixTimeSeconds()),
            ("$limit", limit)
        );

    public Task<IReadOnlyList<StoredArticle>> ListDeskStoriesAsync(
        DateTimeOffset since,
        DateTimeOffset before,
        ListPosition after,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryArticlesAsync(
            SqliteArticleSubsets.CreateDeskQuery(after.IsNewestFirst),
            ("$stored", after.StoredAt.ToUnixTimeMilliseconds()),
            ("$id", after.Id),
            ("$since", since.ToUnixTimeSeconds()),
            ("$before", before.ToUnixTimeSeconds()),
            ("$limit", limit)
        );

    public Task<IReadOnlyList<StoredArticle>> FindVersionsAsync(
        string id,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryArticlesAsync(
            """
            SELECT json, 1, version FROM versions WHERE id = $id AND version > $after
            UNION ALL SELECT json, announced, version FROM articles WHERE id = $id AND version > $after
            ORDER BY version LIMIT $limit
            """,
            ("$id", id),
            ("$after", after),
            ("$limit", limit)
        );

    public Task<List<ListedVersion>> ListEarlierVersionsAsync(
        StoredArticle current,
        int after,
        int limit,
        CancellationToken cancellation
    ) =>
        Task.FromResult(
            database.Read(connection =>
                connection.Query(
                    row => row.GetDocument<ListedVersion>(0),
                    """
                    SELECT json_object(
                        'version', version, 'stored', json ->> 'storedAt', 'by', json ->> 'changedBy',
                        'note', json ->> 'changeNote', 'status', coalesce(json ->> '$.article.status', 'Published'),
                        'headline', json ->> '$.article.headline'
                    )
                    FROM versions WHERE id = $id AND version > $after AND version < $current
                    ORDER BY version LIMIT $limit
                    """,
                    ("$id", current.Id),
                    ("$after", after),
                    ("$current", current.Article.Version),
                    ("$limit", limit)
                )
            )
        );

    public Task<bool> IsEmptyAsync(CancellationToken cancellation) =>
        Task.FromResult(
            database.Read(connection =>
                connection.Query(row => row.GetInt32(0), "SELECT NOT EXISTS (SELECT 1 FROM articles)").Single() == 1
            )
        );

    public Task<string?> GetUnavailableReasonAsync(CancellationToken cancellation)
    {
        database.Read(connection => connection.Query(row => row.GetInt32(0), "SELECT count(*) FROM sqlite_schema"));
        return Task.FromResult<string?>(null);
    }

    public void Dispose() => database.Dispose();

    private Task<IReadOnlyList<StoredArticle>> QueryArticlesAsync(string sql, params (string, object?)[] parameters) =>
        Task.FromResult<IReadOnlyList<StoredArticle>>(
            database.Read(connection => connection.Query(row => ParseArticle(ReadRow(row)), sql, parameters))
        );

    private static (byte[] Json, bool Announced) ReadRow(SqliteDataReader row) =>
        (row.GetFieldValue<byte[]>(0), row.GetBoolean(1));

    // The column overrides the JSON, because versions are announced after they are written.
    private static StoredArticle ParseArticle((byte[] Json, bool Announced) row) =>
        JsonSerializer.Deserialize<StoredArticle>(row.Json, ExtensibleRecord.StoredJson)! with
        {
            Announced = row.Announced,
        };
}
