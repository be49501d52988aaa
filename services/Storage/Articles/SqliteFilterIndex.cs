using System.Text.Json;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// The filter index in SQLite. Triggers give each written article the key <see cref="FilterKey.Missing"/>, and the
/// store replaces it. So the articles that an earlier release writes after a rollback are found too.
/// </summary>
internal sealed class SqliteFilterIndex : IFilterIndex
{
    private const string Schema = """
        CREATE TABLE filter_keys (
            key INTEGER NOT NULL, stored_at INTEGER NOT NULL, id TEXT NOT NULL, PRIMARY KEY (key, stored_at, id)
        ) STRICT, WITHOUT ROWID;
        INSERT INTO filter_keys SELECT 0, stored_at, id FROM articles ORDER BY stored_at, id;
        CREATE TRIGGER filter_keys_added AFTER INSERT ON articles BEGIN
            INSERT INTO filter_keys VALUES (0, new.stored_at, new.id) ON CONFLICT DO NOTHING;
        END;
        CREATE TRIGGER filter_keys_changed AFTER UPDATE OF json ON articles BEGIN
            DELETE FROM filter_keys WHERE key = 0 AND stored_at = old.stored_at AND id = old.id;
            INSERT INTO filter_keys VALUES (0, new.stored_at, new.id) ON CONFLICT DO NOTHING;
        END;
        """;

    private readonly SqliteDatabase database;

    public SqliteFilterIndex(SqliteDatabase database)
    {
        this.database = database;
        const string Exists = "SELECT 1 FROM sqlite_schema WHERE name = 'filter_keys'";
        if (database.Read(connection => connection.Query(_ => true, Exists)) is [])
            // Not a queued write, which has a time-out.
            database.Define(Schema);
    }

    /// <summary>Replaces the keys of an article, in the transaction that has written it.</summary>
    public static void Update(SqliteConnection connection, StoredArticle next, StoredArticle? replaced)
    {
        const string Delete = """
            DELETE FROM filter_keys
            WHERE key IN (SELECT value FROM json_each($keys)) AND stored_at = $stored AND id = $id
            """;
        if (replaced is not null)
            Execute(Delete, replaced, replaced.FilterKeys);
        Execute(Delete, next, [FilterKey.Missing]);
        Execute(
            "INSERT OR IGNORE INTO filter_keys SELECT value, $stored, $id FROM json_each($keys)",
            next,
            next.FilterKeys
        );

        void Execute(string sql, StoredArticle article, long[] keys) =>
            connection.Execute(
                sql,
                ("$keys", JsonSerializer.Serialize(keys)),
                ("$stored", article.StoredAt.ToUnixTimeMilliseconds()),
                ("$id", article.Id)
            );
    }

    /// <summary>
    /// The query for <c>$key</c>, <c>$stored</c>, <c>$id</c> and <c>$limit</c>. It compares the times, because an
    /// earlier release leaves the keys of a replaced version.
    /// </summary>
    public static string CreateQuery(bool isNewestFirst)
    {
        var (follows, direction) = isNewestFirst ? ("<", "DESC") : (">", "ASC");
        return $"""
            SELECT json, announced FROM filter_keys k CROSS JOIN articles a ON a.id = k.id AND a.stored_at = k.stored_at
            WHERE key = $key AND (k.stored_at, k.id) {follows} ($stored, $id)
            ORDER BY k.stored_at {direction}, k.id {direction} LIMIT $limit
            """;
    }

    public Task<IReadOnlyList<StoredArticle>> ListAsync(
        long key,
        ListPosition after,
        int limit,
        CancellationToken cancellation
    ) =>
        Task.FromResult<IReadOnlyList<StoredArticle>>(
            database.Read(connection =>
                connection.Query(
                    row => row.GetDocument<StoredArticle>(0) with { Announced = row.GetBoolean(1) },
                    CreateQuery(after.IsNewestFirst),
                    ("$key", key),
                    ("$stored", after.StoredAt.ToUnixTimeMilliseconds()),
                    ("$id", after.Id),
                    ("$limit", limit)
                )
            )
        );

    public Task AddKeysAsync(IReadOnlyList<StoredArticle> articles, CancellationToken cancellation) =>
        database.WriteAsync(
            connection =>
            {
                const string Unchanged = "SELECT 1 FROM articles WHERE id = $id AND revision = $revision";
                foreach (var article in articles)
                    if (
                        connection.Query(_ => true, Unchanged, ("$id", article.Id), ("$revision", article.Revision))
                        is [_]
                    )
                        Update(connection, article, null);
                return articles.Count;
            },
            cancellation
        );
}
