using Broadsheet.Contracts;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Reads the articles and sections of the read model in SQLite. A summary is an article without its body.
/// </summary>
internal static class SqliteArticleReader
{
    public static Article? Find(SqliteConnection connection, string id) =>
        connection
            .Query(row => row.GetDocument<Article>(0), "SELECT article FROM articles WHERE id = $id", ("$id", id))
            .SingleOrDefault();

    /// <summary>The versions of the known articles, in the order of their ids.</summary>
    public static IReadOnlyList<(string Id, int Version)> FindVersions(
        SqliteConnection connection,
        IReadOnlyList<string> ids
    ) =>
        [
            .. ids.SelectMany(id =>
                connection.Query(
                    row => (id, row.GetInt32(0)),
                    "SELECT version FROM articles WHERE id = $id",
                    ("$id", id)
                )
            ),
        ];

    public static IReadOnlyList<Article> FindSummaries(SqliteConnection connection, IReadOnlyList<string> ids) =>
        [
            .. ids.SelectMany(id =>
                connection.Query(
                    row => row.GetDocument<Article>(0),
                    "SELECT summary FROM articles WHERE id = $id",
                    ("$id", id)
                )
            ),
        ];

    /// <summary>The articles of a list with their bodies, newest first.</summary>
    public static IReadOnlyList<Article> List(SqliteConnection connection, string list, int skip, int take) =>
        List(connection, list, skip, take, "articles.article", row => row.GetDocument<Article>(0));

    /// <summary>The versions of the articles of a list, newest first.</summary>
    public static IReadOnlyList<(string Id, int Version)> ListVersions(
        SqliteConnection connection,
        string list,
        int skip,
        int take
    ) =>
        List(connection, list, skip, take, "articles.id, articles.version", row => (row.GetString(0), row.GetInt32(1)));

    /// <inheritdoc cref="IReadModel.ListAdjacentAsync"/>
    public static IReadOnlyList<(string Id, int Version)> ListAdjacent(
        SqliteConnection connection,
        string list,
        Article article,
        bool isNewer,
        int take
    )
    {
        var side = isNewer
            ? "first_published >= $time AND (first_published > $time OR id < $id) ORDER BY first_published, id DESC"
            : "first_published <= $time AND (first_published < $time OR id > $id) ORDER BY first_published DESC, id";
        var ids = connection.Query(
            row => row.GetString(0),
            $"SELECT id FROM listed WHERE list = $list AND {side} LIMIT $take",
            ("$list", list),
            ("$time", article.FirstPublished.ToUnixTimeMilliseconds()),
            ("$id", article.Id),
            ("$take", take)
        );
        return FindVersions(connection, ids);
    }

    /// <summary>The summary of the newest article of a list.</summary>
    public static Article? FindNewest(SqliteConnection connection, string list) =>
        List(connection, list, 0, 1, "articles.summary", row => row.GetDocument<Article>(0)).SingleOrDefault();

    public static int Count(SqliteConnection connection, string list) =>
        connection
            .Query(
                row => row.GetInt32(0),
                "SELECT coalesce(sum(count), 0) FROM listed_days WHERE list = $list",
                ("$list", list)
            )
            .Single();

    /// <summary>The lists with a prefix that ends in a colon. The semicolon is the next character.</summary>
    public static IReadOnlyList<(string List, int Count)> CountLists(SqliteConnection connection, string prefix) =>
        connection.Query(
            row => (row.GetString(0), row.GetInt32(1)),
            "SELECT list, sum(count) FROM listed_days WHERE list > $from AND list < $to GROUP BY list",
            ("$from", prefix),
            ("$to", prefix[..^1] + ";")
        );

    /// <summary>The days on which a list has articles, newest first.</summary>
    public static IReadOnlyList<DayCount> CountByDay(SqliteConnection connection, string list) =>
        connection.Query(
            row => new DayCount(row.GetInt32(0), row.GetInt32(1), row.GetInt64(2)),
            "SELECT day, count, changed FROM listed_days WHERE list = $list ORDER BY day DESC",
            ("$list", list)
        );

    /// <summary>Summaries of a list of corrections. The article with the latest note is first.</summary>
    public static IReadOnlyList<Article> ListCorrected(SqliteConnection connection, string list, int skip, int take) =>
        connection.Query(
            row => row.GetDocument<Article>(0),
            """
            SELECT summary
            FROM (
                SELECT id, noted_at FROM corrected INDEXED BY corrected_by_note WHERE list = $list
                ORDER BY noted_at DESC, id LIMIT $take OFFSET $skip) AS page
            JOIN articles ON articles.id = page.id
            ORDER BY page.noted_at DESC, page.id
            """,
            ("$list", list),
            ("$take", take),
            ("$skip", skip)
        );

    /// <summary>Summaries of articles by the time of their first publication, newest first.</summary>
    public static IReadOnlyList<Article> ListPublished(
        SqliteConnection connection,
        DateTimeOffset from,
        DateTimeOffset to,
        int skip,
        int take
    ) =>
        connection.Query(
            row => row.GetDocument<Article>(0),
            """
            SELECT summary FROM articles
            WHERE status = 'Published' AND first_published >= $from AND first_published < $to
            ORDER BY first_published DESC, id LIMIT $take OFFSET $skip
            """,
            ("$from", from.ToUnixTimeMilliseconds()),
            ("$to", to.ToUnixTimeMilliseconds()),
            ("$take", take),
            ("$skip", skip)
        );

    public static Section? FindSection(SqliteConnection connection, string address) =>
        connection
            .Query(
                row => row.GetDocument<Section>(0),
                "SELECT section FROM sections WHERE address = $address",
                ("$address", address)
            )
            .SingleOrDefault();

    public static IReadOnlyList<Section> ListSections(SqliteConnection connection) =>
        connection.Query(
            row => row.GetDocument<Section>(0),
            "SELECT section FROM sections ORDER BY latest DESC, address"
        );

    /// <summary>The sections directly below an address, the most recently updated first.</summary>
    public static IReadOnlyList<Section> ListSubsections(SqliteConnection connection, string address, int take) =>
        connection.Query(
            row => row.GetDocument<Section>(0),
            "SELECT section FROM sections WHERE above = $above ORDER BY latest DESC, address LIMIT $take",
            ("$above", address),
            ("$take", take)
        );

    // Selects the page in the index before it reads any article.
    private static IReadOnlyList<T> List<T>(
        SqliteConnection connection,
        string list,
        int skip,
        int take,
        string columns,
        Func<SqliteDataReader, T> read
    )
    {
        var start =
            skip <= DayCount.MaxWalk ? (DayCount.MaxTime, skip) : DayCount.Locate(CountByDay(connection, list), skip);
        if (start is not var (until, rest))
            return [];
        return connection.Query(
            read,
            $"""
            SELECT {columns}
            FROM (
                SELECT id, first_published FROM listed WHERE list = $list AND first_published <= $until
                ORDER BY first_published DESC, id LIMIT $take OFFSET $skip) AS page
            JOIN articles ON articles.id = page.id
            ORDER BY page.first_published DESC, page.id
            """,
            ("$list", list),
            ("$until", until),
            ("$take", take),
            ("$skip", rest)
        );
    }
}
