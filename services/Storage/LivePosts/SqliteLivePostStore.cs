using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Storage.Media;
using Broadsheet.Stores;

namespace Broadsheet.Storage.LivePosts;

/// <summary>Stores posts in the SQLite file of the articles. Times are milliseconds since 1970.</summary>
internal sealed class SqliteLivePostStore(SqliteDatabase database) : ILivePostStore
{
    /// <summary>The table of the posts.</summary>
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS live_posts (
            id TEXT PRIMARY KEY,
            article TEXT NOT NULL,
            revision INTEGER NOT NULL,
            published INTEGER NOT NULL,
            pinned INTEGER NOT NULL,
            stored_at INTEGER NOT NULL,
            announced INTEGER NOT NULL,
            json TEXT NOT NULL
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS live_posts_by_article ON live_posts (article, published, id);
        CREATE INDEX IF NOT EXISTS live_posts_by_time ON live_posts (stored_at, id);
        CREATE INDEX IF NOT EXISTS live_posts_unannounced ON live_posts (stored_at) WHERE announced = 0;
        """;

    public async Task<StoredLivePost?> FindAsync(string id, CancellationToken cancellation) =>
        (await QueryAsync("WHERE id = $id", ("$id", id))).SingleOrDefault();

    public Task<bool> SaveAsync(StoredLivePost next, int replaced, CancellationToken cancellation)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(next, ExtensibleRecord.StoredJson);
        return database.WriteAsync(
            connection =>
                connection.Execute(
                    replaced == 0
                        ? """
                        INSERT OR IGNORE INTO live_posts (
                            id, article, revision, published, pinned, stored_at, announced, json)
                        VALUES (
                            $id, $article, $revision, $published, $pinned, $stored, $announced, CAST($json AS TEXT))
                        """
                        : """
                        UPDATE live_posts SET article = $article, revision = $revision, published = $published,
                            pinned = $pinned, stored_at = $stored, announced = $announced, json = CAST($json AS TEXT)
                        WHERE id = $id AND revision = $replaced
                        """,
                    ("$id", next.Id),
                    ("$article", next.Post.ArticleId),
                    ("$revision", next.Post.Revision),
                    ("$published", next.Post.Published.ToUnixTimeMilliseconds()),
                    ("$pinned", next.Post.IsPinned),
                    ("$stored", next.StoredAt.ToUnixTimeMilliseconds()),
                    ("$announced", next.Announced),
                    ("$json", json),
                    ("$replaced", replaced)
                ) == 1,
            cancellation
        );
    }

    public Task DeleteAllAsync(string articleId, CancellationToken cancellation) =>
        database.WriteAsync(
            connection => connection.Execute("DELETE FROM live_posts WHERE article = $id", ("$id", articleId)),
            cancellation
        );

    public Task MarkAnnouncedAsync(string id, int revision, CancellationToken cancellation) =>
        database.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE live_posts SET announced = 1 WHERE id = $id AND revision = $revision",
                    ("$id", id),
                    ("$revision", revision)
                ),
            cancellation
        );

    public Task<int> CountAsync(string articleId, CancellationToken cancellation) =>
        Task.FromResult(
            database.Read(connection =>
                connection
                    .Query(
                        row => row.GetInt32(0),
                        "SELECT count(*) FROM live_posts WHERE article = $article",
                        ("$article", articleId)
                    )
                    .Single()
            )
        );

    public Task<IReadOnlyList<StoredLivePost>> ListAsync(
        string articleId,
        StoredLivePost? after,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryAsync(
            """
            WHERE article = $article AND (published, id) < ($published, $id)
            ORDER BY published DESC, id DESC LIMIT $limit
            """,
            ("$article", articleId),
            ("$published", after?.Post.Published.ToUnixTimeMilliseconds() ?? long.MaxValue),
            ("$id", after?.Id ?? ""),
            ("$limit", limit)
        );

    public Task<IReadOnlyList<StoredLivePost>> FindPinnedAsync(string articleId, CancellationToken cancellation) =>
        QueryAsync("WHERE article = $article AND pinned = 1", ("$article", articleId));

    public Task<IReadOnlyList<StoredLivePost>> FindByMediumAsync(string mediumId, CancellationToken cancellation) =>
        QueryAsync($"WHERE {SqliteMediumUses.PostHasMedium}", ("$id", mediumId));

    public Task<IReadOnlyList<StoredLivePost>> FindUnannouncedAsync(
        DateTimeOffset storedBefore,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryAsync(
            "WHERE announced = 0 AND stored_at < $before ORDER BY stored_at LIMIT $limit",
            ("$before", storedBefore.ToUnixTimeMilliseconds()),
            ("$limit", limit)
        );

    public Task<IReadOnlyList<StoredLivePost>> FindStoredAfterAsync(
        DateTimeOffset storedAt,
        string id,
        int limit,
        CancellationToken cancellation
    ) =>
        QueryAsync(
            "WHERE (stored_at, id) > ($stored, $id) ORDER BY stored_at, id LIMIT $limit",
            ("$stored", storedAt.ToUnixTimeMilliseconds()),
            ("$id", id),
            ("$limit", limit)
        );

    // The column overrides the JSON, because a revision is announced after it is written.
    private Task<IReadOnlyList<StoredLivePost>> QueryAsync(
        string condition,
        params (string Name, object? Value)[] parameters
    ) =>
        Task.FromResult<IReadOnlyList<StoredLivePost>>(
            database.Read(connection =>
                connection.Query(
                    row => row.GetDocument<StoredLivePost>(0) with { Announced = row.GetBoolean(1) },
                    "SELECT json, announced FROM live_posts " + condition,
                    parameters
                )
            )
        );
}
