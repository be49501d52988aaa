using Broadsheet.Stores;

namespace Broadsheet.Admin.Access;

/// <summary>Operators' sessions in SQLite.</summary>
internal sealed class SqliteOperatorSessionStore(SqliteDatabase sqlite) : IOperatorSessionStore
{
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS operator_sessions (
            id TEXT PRIMARY KEY, key_hash TEXT NOT NULL, ends_at INTEGER NOT NULL, last_used INTEGER NOT NULL) STRICT, WITHOUT ROWID;
        """;

    public Task AddAsync(OperatorSession session, DateTimeOffset now, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
            {
                connection.Execute(
                    "DELETE FROM operator_sessions WHERE ends_at <= $now",
                    ("$now", now.ToUnixTimeMilliseconds())
                );
                return connection.Execute(
                    "INSERT INTO operator_sessions (id, key_hash, ends_at, last_used) VALUES ($id, $key, $ends, $used)",
                    ("$id", session.Id),
                    ("$key", session.KeyHash),
                    ("$ends", session.EndsAt.ToUnixTimeMilliseconds()),
                    ("$used", session.LastUsed.ToUnixTimeMilliseconds())
                );
            },
            cancellation
        );

    public Task<OperatorSession?> FindAsync(string id, CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection =>
                connection
                    .Query(
                        row => new OperatorSession
                        {
                            Id = id,
                            KeyHash = row.GetString(0),
                            EndsAt = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)),
                            LastUsed = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2)),
                        },
                        "SELECT key_hash, ends_at, last_used FROM operator_sessions WHERE id = $id",
                        ("$id", id)
                    )
                    .SingleOrDefault()
            )
        );

    public Task SetLastUsedAsync(string id, DateTimeOffset at, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE operator_sessions SET last_used = $at WHERE id = $id",
                    ("$at", at.ToUnixTimeMilliseconds()),
                    ("$id", id)
                ),
            cancellation
        );

    public Task RemoveAsync(string id, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection => connection.Execute("DELETE FROM operator_sessions WHERE id = $id", ("$id", id)),
            cancellation
        );

    public Task RemoveOfKeyAsync(string keyHash, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection => connection.Execute("DELETE FROM operator_sessions WHERE key_hash = $key", ("$key", keyHash)),
            cancellation
        );
}
