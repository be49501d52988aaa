using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;

namespace Broadsheet.Storage.Media;

/// <summary>
/// The uses of media in SQLite, which cannot index the elements of a JSON array. Triggers maintain a table instead, so
/// it stays right even while an earlier release writes the file after a rollback.
/// </summary>
internal sealed partial class SqliteMediumUses : IMediumUses
{
    /// <summary>Selects the articles that have the medium <c>$id</c> now, in a schedule or in a copy.</summary>
    public const string ArticleHasMedium = """
        id IN (
            SELECT article FROM medium_uses WHERE medium = $id AND post = '' AND NOT dropped
            UNION SELECT article FROM pending_medium_uses WHERE medium = $id
        )
        """;

    /// <summary>Selects the posts that have the medium <c>$id</c>.</summary>
    public const string PostHasMedium = "id IN (SELECT post FROM medium_uses WHERE medium = $id)";

    private readonly SqliteDatabase database;

    public SqliteMediumUses(SqliteDatabase database, ILogger? logger)
    {
        this.database = database;
        CreateTable("medium_uses", Schema, logger);
        CreateTable("pending_medium_uses", PendingSchema, logger);
        // Those of earlier releases know only pictures.
        if (!Ask("EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'post_changed' AND sql LIKE '%documents%')"))
            database.Define(PostTriggers);
    }

    private void CreateTable(string name, string schema, ILogger? logger)
    {
        if (Ask("EXISTS (SELECT 1 FROM sqlite_schema WHERE name = $name)", ("$name", name)))
            return;
        if (logger is not null && Ask("EXISTS (SELECT 1 FROM articles)"))
            Log.Indexing(logger);
        // Not a queued write, which has a time-out.
        database.Define(schema);
    }

    // "post" is empty for the article's own media. "withdrawn" is the article's status. "dropped" marks a use by an
    // earlier version or by a withdrawn post.
    private static string Schema =>
        $"""
            CREATE TABLE medium_uses (
                article TEXT NOT NULL, post TEXT NOT NULL, medium TEXT NOT NULL,
                withdrawn INTEGER NOT NULL, dropped INTEGER NOT NULL, PRIMARY KEY (article, post, medium)
            ) STRICT, WITHOUT ROWID;
            CREATE INDEX medium_uses_by_medium ON medium_uses (medium, withdrawn, dropped);
            INSERT OR IGNORE INTO medium_uses
                SELECT a.id, '', atom, a.json ->> '$.article.status' IS 'Withdrawn', 1
                FROM versions v JOIN articles a ON a.id = v.id, json_tree(v.json, '$.article')
                WHERE key = 'mediaId' AND atom IS NOT NULL;
            {AddArticles("true")}
            {AddPosts("true")}
            CREATE TRIGGER IF NOT EXISTS article_added AFTER INSERT ON articles BEGIN
                {AddArticles("a.id = new.id")}
            END;
            CREATE TRIGGER IF NOT EXISTS article_changed AFTER UPDATE OF json ON articles BEGIN
                UPDATE medium_uses
                SET withdrawn = new.json ->> '$.article.status' IS 'Withdrawn', dropped = dropped OR post = ''
                WHERE article = new.id;
                {AddArticles("a.id = new.id")}
            END;
            """;

    private static string PostTriggers =>
        $"""
            DROP TRIGGER IF EXISTS post_added;
            DROP TRIGGER IF EXISTS post_changed;
            CREATE TRIGGER post_added AFTER INSERT ON live_posts BEGIN
                {AddPosts("p.id = new.id")}
            END;
            CREATE TRIGGER post_changed AFTER UPDATE OF json ON live_posts BEGIN
                DELETE FROM medium_uses WHERE article = old.article AND post = old.id;
                {AddPosts("p.id = new.id")}
            END;
            """;

    // Media of an article's schedules and of the copies that it does not show. Only a kill asks for them.
    private static string PendingSchema =>
        $"""
            CREATE TABLE pending_medium_uses (
                article TEXT NOT NULL, medium TEXT NOT NULL, PRIMARY KEY (article, medium)
            ) STRICT, WITHOUT ROWID;
            CREATE INDEX pending_medium_uses_by_medium ON pending_medium_uses (medium);
            {AddPending("true")}
            CREATE TRIGGER IF NOT EXISTS pending_added AFTER INSERT ON articles BEGIN
                {AddPending("a.id = new.id")}
            END;
            CREATE TRIGGER IF NOT EXISTS pending_changed AFTER UPDATE OF json ON articles BEGIN
                DELETE FROM pending_medium_uses WHERE article = new.id;
                {AddPending("a.id = new.id")}
            END;
            """;

    public Task<bool> IsUsedAsync(string mediumId, CancellationToken cancellation) =>
        Task.FromResult(Ask("EXISTS (SELECT 1 FROM medium_uses WHERE medium = $id)", ("$id", mediumId)));

    public Task<bool> IsWithdrawnAsync(string mediumId, CancellationToken cancellation) =>
        Task.FromResult(
            Ask(
                """
                EXISTS (SELECT 1 FROM medium_uses WHERE medium = $id AND withdrawn = 1)
                AND NOT EXISTS (SELECT 1 FROM medium_uses WHERE medium = $id AND withdrawn = 0 AND dropped = 0)
                """,
                ("$id", mediumId)
            )
        );

    public Task<IReadOnlySet<string>> FilterWithdrawnAsync(
        IReadOnlyList<string> mediumIds,
        CancellationToken cancellation
    )
    {
        const string Sql = """
            SELECT value FROM json_each($ids)
            WHERE EXISTS (SELECT 1 FROM medium_uses WHERE medium = value AND withdrawn = 1)
            AND NOT EXISTS (SELECT 1 FROM medium_uses WHERE medium = value AND withdrawn = 0 AND dropped = 0)
            """;
        var ids = JsonSerializer.Serialize(mediumIds);
        var found = database.Read(connection => connection.Query(row => row.GetString(0), Sql, ("$ids", ids)));
        return Task.FromResult<IReadOnlySet<string>>(found.ToHashSet());
    }

    public Task<IReadOnlyList<string>> ListDroppedAsync(Article article, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<string>>(
            database.Read(connection =>
                connection.Query(
                    row => row.GetString(0),
                    "SELECT DISTINCT medium FROM medium_uses WHERE article = $id AND (withdrawn OR dropped)",
                    ("$id", article.Id)
                )
            )
        );

    private static string AddArticles(string condition) =>
        $"""
            INSERT INTO medium_uses
                SELECT a.id, '', atom, a.json ->> '$.article.status' IS 'Withdrawn', 0
                FROM articles a, json_tree(a.json, '$.article')
                WHERE {condition} AND key = 'mediaId' AND atom IS NOT NULL
                ON CONFLICT DO UPDATE SET dropped = 0;
            """;

    private static string AddPending(string condition) =>
        $"""
            INSERT INTO pending_medium_uses
                SELECT DISTINCT a.id, atom FROM articles a, json_tree(json_extract(a.json, '$.plans', '$.others'))
                WHERE {condition} AND key = 'mediaId' AND atom IS NOT NULL;
            """;

    private static string AddPosts(string condition) =>
        $"""
            INSERT INTO medium_uses
                SELECT DISTINCT p.article, p.id, atom,
                    a.json ->> '$.article.status' IS 'Withdrawn', p.json ->> '$.post.status' IS 'Withdrawn'
                FROM live_posts p LEFT JOIN articles a ON a.id = p.article,
                    json_tree(json_extract(p.json, '$.post.pictures', '$.documents'))
                WHERE {condition} AND key = 'mediaId' AND atom IS NOT NULL;
            """;

    private bool Ask(string condition, params (string, object?)[] parameters) =>
        database.Read(connection => connection.Query(row => row.GetBoolean(0), "SELECT " + condition, parameters)[0]);

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Indexing the pictures of all articles, once; a large archive may take minutes"
        )]
        public static partial void Indexing(ILogger logger);
    }
}
