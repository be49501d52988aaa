using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>
/// The SQLite file of the read model. A damaged file is set aside and replaced with an empty one, at the start or when
/// the damage is found.
/// </summary>
internal sealed class SqliteReadModelFile(string path, TimeProvider time, ILogger? logger) : IDisposable
{
    // Times are milliseconds since 1970. "summary" is the article without its body: lists read nothing else.
    private const string Schema = """
        CREATE TABLE IF NOT EXISTS articles (
            id TEXT PRIMARY KEY, version INTEGER NOT NULL, status TEXT NOT NULL, path TEXT NOT NULL,
            lists TEXT NOT NULL, lists_before TEXT NOT NULL, updated_before INTEGER,
            first_published INTEGER NOT NULL, stored_at INTEGER NOT NULL, summary TEXT NOT NULL, article TEXT NOT NULL);
        CREATE INDEX IF NOT EXISTS articles_by_day ON articles (status, first_published DESC, id, stored_at);
        CREATE TABLE IF NOT EXISTS listed (
            list TEXT NOT NULL, first_published INTEGER NOT NULL, id TEXT NOT NULL,
            PRIMARY KEY (list, first_published DESC, id)) WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS sections (
            address TEXT PRIMARY KEY, above TEXT NOT NULL, latest INTEGER NOT NULL,
            section TEXT NOT NULL) WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS sections_below ON sections (above, latest DESC);
        CREATE TABLE IF NOT EXISTS checkpoint (only INTEGER PRIMARY KEY CHECK (only = 1), as_of INTEGER NOT NULL);
        CREATE TABLE IF NOT EXISTS progress (only INTEGER PRIMARY KEY CHECK (only = 1), text TEXT);
        """;

    private readonly Lock replaceLock = new();
    private volatile SqliteDatabase file = SqliteListIndexes.AddTo(
        SqliteDatabase.OpenDerived(path, Schema + SqliteLivePosts.Schema, time, logger),
        logger
    );
    private bool disposed;

    /// <summary>Raised when a damaged file was replaced with an empty one.</summary>
    public event Action? Emptied;

    /// <summary>Reads with a connection of its own. Reads do not wait for writes.</summary>
    public T Read<T>(Func<SqliteConnection, T> work)
    {
        var database = file;
        try
        {
            return database.Read(work);
        }
        catch (SqliteException exception) when (SqliteDamage.IsReason(exception))
        {
            _ = Task.Run(() => ReplaceDamagedFile(database, exception));
            throw;
        }
    }

    public async Task<T> WriteAsync<T>(Func<SqliteConnection, T> work, CancellationToken cancellation)
    {
        var database = file;
        try
        {
            return await database.WriteAsync(work, cancellation);
        }
        catch (SqliteException exception) when (SqliteDamage.IsReason(exception))
        {
            _ = Task.Run(() => ReplaceDamagedFile(database, exception), CancellationToken.None);
            throw;
        }
    }

    /// <inheritdoc cref="SqliteDatabase.EmptyLog" />
    public void EmptyLog() => file.EmptyLog();

    /// <summary>Start time of the last complete read of Storage's export; null if there is none.</summary>
    public DateTimeOffset? ReadCheckpoint() =>
        Read(connection =>
            connection
                .Query(
                    row => (DateTimeOffset?)DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(0)),
                    "SELECT as_of FROM checkpoint"
                )
                .SingleOrDefault()
        );

    public Task SaveCheckpointAsync(DateTimeOffset asOf, CancellationToken cancellation) =>
        WriteAsync(
            connection =>
                connection.Execute(
                    "INSERT OR REPLACE INTO checkpoint (only, as_of) VALUES (1, $asOf)",
                    ("$asOf", asOf.ToUnixTimeMilliseconds())
                ),
            cancellation
        );

    public void Dispose()
    {
        lock (replaceLock)
        {
            disposed = true;
            file.Dispose();
        }
    }

    // Runs on its own thread: it waits for running reads, and one of them may be the one that found the damage.
    private void ReplaceDamagedFile(SqliteDatabase damaged, SqliteException reason)
    {
        lock (replaceLock)
        {
            if (file != damaged || disposed)
                return;
            try
            {
                damaged.Dispose();
            }
            catch (SqliteException)
            {
                // Closing writes the log back, which may fail because of the same damage.
            }
            SqliteDamage.SetAside(path, reason, time, logger);
            file = SqliteListIndexes.AddTo(new SqliteDatabase(path, Schema + SqliteLivePosts.Schema), logger);
        }
        Emptied?.Invoke();
    }
}
