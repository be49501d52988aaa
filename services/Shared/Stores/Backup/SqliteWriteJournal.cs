using Broadsheet.Hosting.Backup;

namespace Broadsheet.Stores.Backup;

/// <summary>
/// The journal of a SQLite file. Triggers fill it in the transaction of each write, once there has been a backup.
/// </summary>
public sealed class SqliteWriteJournal : WriteJournal
{
    private const string IsInUse = "EXISTS (SELECT 1 FROM backup_marks)";

    private readonly SqliteDatabase sqlite;

    /// <summary>Opens the journal, and tracks tables that have the column <c>id</c>.</summary>
    public SqliteWriteJournal(SqliteDatabase sqlite, params (string Part, string Table)[] tracked)
    {
        this.sqlite = sqlite;
        sqlite.Define(
            """
            CREATE TABLE IF NOT EXISTS backup_journal (
                number INTEGER PRIMARY KEY, part TEXT NOT NULL, id TEXT NOT NULL
            ) STRICT;
            CREATE TABLE IF NOT EXISTS backup_marks (
                id TEXT PRIMARY KEY, release TEXT NOT NULL, number INTEGER NOT NULL, made INTEGER NOT NULL
            ) STRICT, WITHOUT ROWID;
            """
        );
        foreach (var (part, table) in tracked)
        foreach (var (change, id) in new[] { ("insert", "new.id"), ("update", "new.id"), ("delete", "''") })
            sqlite.Define(
                $"CREATE TRIGGER IF NOT EXISTS {table}_{change}_journal AFTER {change} ON {table} WHEN {IsInUse} "
                    + $"BEGIN INSERT INTO backup_journal (part, id) VALUES ('{part}', {id}); END"
            );
    }

    public override Task NoteAsync(string part, string id, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            file =>
                file.Execute(
                    $"INSERT INTO backup_journal (part, id) SELECT $part, $id WHERE {IsInUse}",
                    ("$part", part),
                    ("$id", id)
                ),
            cancellation
        );

    public override async Task<string> CreateMarkAsync(CancellationToken cancellation)
    {
        var mark = Guid.NewGuid().ToString("N");
        // The newest entry always stays, so that SQLite gives no number twice.
        await sqlite.WriteAsync(
            file =>
                file.Execute(
                    """
                    INSERT INTO backup_marks
                        SELECT $id, $release, coalesce(max(number), 0), unixepoch() FROM backup_journal;
                    DELETE FROM backup_marks WHERE made < unixepoch() - $seconds;
                    DELETE FROM backup_journal WHERE number < (SELECT min(number) FROM backup_marks)
                    """,
                    ("$id", mark),
                    ("$release", Release),
                    ("$seconds", (long)Retention.TotalSeconds)
                ),
            cancellation
        );
        return mark;
    }

    protected override bool IsDiskFull(Exception exception) => StoreFailure.FromException(exception)?.IsFull == true;

    public override Task<IAsyncEnumerable<IReadOnlyList<string>>?> FindChangesAsync(
        string part,
        string mark,
        CancellationToken cancellation
    ) =>
        Task.FromResult(
            sqlite.Read(file =>
                file.Query(
                    row => row.GetInt64(0),
                    """
                    SELECT number FROM backup_marks mark WHERE id = $id AND release = $release AND NOT EXISTS (
                        SELECT 1 FROM backup_journal WHERE number > mark.number AND part = $part AND id = '')
                    """,
                    ("$id", mark),
                    ("$release", Release),
                    ("$part", part)
                )
            )
                is [var number]
                ? ReadPages(part, number).ToAsyncEnumerable()
                : null
        );

    private IEnumerable<IReadOnlyList<string>> ReadPages(string part, long after)
    {
        while (
            sqlite.Read(file =>
                file.Query(
                    row => (Number: row.GetInt64(0), Id: row.GetString(1)),
                    "SELECT number, id FROM backup_journal WHERE number > $after AND part = $part "
                        + "ORDER BY number LIMIT $limit",
                    ("$after", after),
                    ("$part", part),
                    ("$limit", PageSize)
                )
            )
                is { Count: > 0 } page
        )
        {
            yield return [.. page.Select(entry => entry.Id).Where(id => id != "").Distinct()];
            after = page[^1].Number;
        }
    }
}
