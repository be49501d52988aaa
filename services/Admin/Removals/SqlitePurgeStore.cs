using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;

namespace Broadsheet.Admin.Removals;

/// <summary>Pending purges in SQLite.</summary>
internal sealed class SqlitePurgeStore(SqliteDatabase sqlite) : IPurgeStore
{
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS purges (
            tag TEXT PRIMARY KEY, stamp TEXT NOT NULL, queued INTEGER NOT NULL, urgent INTEGER NOT NULL,
            version INTEGER NOT NULL, rejected INTEGER NOT NULL
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS purges_order ON purges (rejected, urgent DESC, queued);
        CREATE TABLE IF NOT EXISTS purge_lease (id INTEGER PRIMARY KEY, json TEXT NOT NULL) STRICT;
        """;

    public Task AddAsync(IReadOnlyList<PendingPurge> purges, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                purges.Sum(purge =>
                    connection.Execute(
                        """
                        INSERT INTO purges VALUES ($tag, $stamp, $queued, $urgent, $version, 0) ON CONFLICT DO UPDATE
                        SET stamp = $stamp, urgent = max(urgent, $urgent), version = max(version, $version)
                        """,
                        ("$tag", purge.Id),
                        ("$stamp", purge.Stamp.ToString()),
                        ("$queued", purge.Queued.ToUnixTimeMilliseconds()),
                        ("$urgent", purge.IsUrgent ? 1 : 0),
                        ("$version", purge.Version)
                    )
                ),
            cancellation
        );

    public Task<IReadOnlyList<PendingPurge>> ListAsync(bool isRejected, int limit, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<PendingPurge>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => new PendingPurge
                    {
                        Id = row.GetString(0),
                        Stamp = Guid.Parse(row.GetString(1)),
                        Queued = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2)),
                        IsUrgent = row.GetBoolean(3),
                        Version = row.GetInt32(4),
                        IsRejected = isRejected,
                    },
                    "SELECT tag, stamp, queued, urgent, version FROM purges WHERE rejected = $rejected "
                        + "ORDER BY urgent DESC, queued LIMIT $limit",
                    ("$rejected", isRejected ? 1 : 0),
                    ("$limit", limit)
                )
            )
        );

    public Task SettleAsync(
        IReadOnlyList<PendingPurge> purges,
        bool isRejected,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        sqlite.WriteAsync(
            connection =>
            {
                foreach (var purge in purges)
                {
                    if (!isRejected)
                        connection.Execute(
                            "DELETE FROM purges WHERE tag = $tag AND stamp = $stamp",
                            ("$tag", purge.Id),
                            ("$stamp", purge.Stamp.ToString())
                        );
                    connection.Execute(
                        "UPDATE purges SET queued = $now, rejected = $rejected WHERE tag = $tag",
                        ("$tag", purge.Id),
                        ("$now", now.ToUnixTimeMilliseconds()),
                        ("$rejected", isRejected ? 1 : 0)
                    );
                }
                return purges.Count;
            },
            cancellation
        );

    public Task<PurgeLease?> FindLeaseAsync(CancellationToken cancellation) =>
        Task.FromResult(
            sqlite
                .Read(connection =>
                    connection.Query(row => row.GetDocument<PurgeLease>(0), "SELECT json FROM purge_lease")
                )
                .SingleOrDefault()
        );

    public async Task<bool> TrySaveAsync(PurgeLease lease, CancellationToken cancellation) =>
        await sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "INSERT INTO purge_lease VALUES (1, $json) "
                        + "ON CONFLICT DO UPDATE SET json = $json WHERE json ->> 'revision' = $revision - 1",
                    ("$json", JsonSerializer.Serialize(lease, JsonDefaults.Options)),
                    ("$revision", lease.Revision)
                ),
            cancellation
        ) == 1;
}
