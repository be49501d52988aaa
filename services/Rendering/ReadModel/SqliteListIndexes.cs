using Broadsheet.Stores;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// Two tables that follow the table <c>listed</c>: the <see cref="DayCount"/>s of each list, and the corrected articles
/// by their latest note. Triggers maintain them, so they are right after a crash, and whichever release wrote the file.
/// </summary>
internal static partial class SqliteListIndexes
{
    /// <summary>Creates and fills the tables if the file lacks them.</summary>
    public static SqliteDatabase AddTo(SqliteDatabase file, ILogger? logger)
    {
        if (HasRow("SELECT 1 FROM sqlite_schema WHERE name = 'listed_days'"))
            return file;
        if (logger is not null && HasRow("SELECT 1 FROM listed LIMIT 1"))
            Log.Counting(logger);
        // Not a queued write, which has a time-out.
        file.Define(Schema);
        return file;

        bool HasRow(string query) => file.Read(connection => connection.Query(_ => true, query)).Count > 0;
    }

    // The list with the empty name has all published articles.
    private static string Schema =>
        $"""
            CREATE TABLE listed_days (
                list TEXT NOT NULL, day INTEGER NOT NULL, count INTEGER NOT NULL, changed INTEGER NOT NULL,
                PRIMARY KEY (list, day)) WITHOUT ROWID;
            CREATE TABLE corrected (
                list TEXT NOT NULL, id TEXT NOT NULL, noted_at REAL, PRIMARY KEY (list, id)) WITHOUT ROWID;
            CREATE INDEX corrected_by_note ON corrected (list, noted_at DESC, id);
            INSERT INTO listed_days
                SELECT '', {GetDay("articles")} AS day, count(*), max(stored_at)
                FROM articles WHERE status = 'Published' GROUP BY day;
            INSERT INTO listed_days SELECT list, {GetDay("listed")}, 1, 0 FROM listed WHERE list <> ''
                ON CONFLICT DO UPDATE SET count = count + 1;
            INSERT INTO corrected
                SELECT list, id, {GetNoteTime("listed")} FROM listed WHERE list GLOB 'corrections:*';
            CREATE TRIGGER listed_added AFTER INSERT ON listed BEGIN
                INSERT INTO listed_days
                    VALUES (
                        new.list, {GetDay("new")}, 1,
                        iif(new.list = '', (SELECT stored_at FROM articles WHERE id = new.id), 0))
                    ON CONFLICT DO UPDATE SET count = count + 1, changed = max(changed, excluded.changed);
                INSERT INTO corrected SELECT new.list, new.id, {GetNoteTime("new")} WHERE new.list GLOB 'corrections:*';
            END;
            CREATE TRIGGER listed_removed AFTER DELETE ON listed BEGIN
                UPDATE listed_days SET count = count - 1 WHERE list = old.list AND day = {GetDay("old")};
                DELETE FROM listed_days WHERE list = old.list AND day = {GetDay("old")} AND count = 0;
                DELETE FROM corrected WHERE list = old.list AND id = old.id;
            END;
            """;

    private static string GetDay(string row) =>
        $"({row}.first_published + {-DayCount.GetStart(0)}) / {TimeSpan.MillisecondsPerDay}";

    // A rebuild repairs a row whose JSON is damaged, so such a row must not stop the start.
    private static string GetNoteTime(string row) =>
        $"""
            (SELECT max(unixepoch(json_extract(value, '$.time'), 'subsec'))
            FROM articles, json_each(iif(json_valid(summary), summary, NULL), '$.notes') WHERE articles.id = {row}.id)
            """;

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Counting the articles of all lists, once; a large archive may take minutes"
        )]
        public static partial void Counting(ILogger logger);
    }
}
