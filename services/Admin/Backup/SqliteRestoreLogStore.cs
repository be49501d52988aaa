using Broadsheet.Stores;

namespace Broadsheet.Admin.Backup;

/// <summary>The restore log in SQLite: one row.</summary>
internal sealed class SqliteRestoreLogStore(SqliteDatabase sqlite) : IRestoreLogStore
{
    public const string Schema =
        "CREATE TABLE IF NOT EXISTS restore_log (id INTEGER PRIMARY KEY, json TEXT NOT NULL) STRICT;";

    public Task<string?> FindAsync(CancellationToken cancellation) =>
        Task.FromResult(
            sqlite
                .Read(connection => connection.Query(row => row.GetString(0), "SELECT json FROM restore_log"))
                .SingleOrDefault()
        );

    public Task SetAsync(string json, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection => connection.Execute("INSERT OR REPLACE INTO restore_log VALUES (1, $json)", ("$json", json)),
            cancellation
        );
}
