using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;

namespace Broadsheet.Admin.Removals;

/// <summary>Receipts for withdrawn articles in SQLite.</summary>
internal sealed class SqliteRemovalStore(SqliteDatabase sqlite) : IRemovalStore
{
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS processes (
            service TEXT NOT NULL, process TEXT NOT NULL, reported_at INTEGER NOT NULL, json TEXT NOT NULL,
            PRIMARY KEY (service, process)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS removals (
            article TEXT NOT NULL, service TEXT NOT NULL, process TEXT NOT NULL, version INTEGER NOT NULL,
            json TEXT NOT NULL, PRIMARY KEY (article, service, process)
        ) STRICT, WITHOUT ROWID;
        """;

    public Task RecordAsync(ProcessReported reported, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                reported.IsStopping
                    ? connection.Execute(
                        "DELETE FROM processes WHERE service = $service AND process = $process",
                        ("$service", reported.Service),
                        ("$process", reported.Process)
                    )
                    : connection.Execute(
                        """
                        INSERT OR REPLACE INTO processes (service, process, reported_at, json)
                        VALUES ($service, $process, $reported, $json)
                        """,
                        ("$service", reported.Service),
                        ("$process", reported.Process),
                        ("$reported", reported.ReportedAt.ToUnixTimeMilliseconds()),
                        ("$json", JsonSerializer.Serialize(reported, JsonDefaults.Options))
                    ),
            cancellation
        );

    public Task RecordAsync(ArticleRemoved removed, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    """
                    INSERT INTO removals (article, service, process, version, json)
                    VALUES ($article, $service, $process, $version, $json)
                    ON CONFLICT DO UPDATE SET version = excluded.version, json = excluded.json
                        WHERE excluded.version > version OR (excluded.version = version AND service = 'cdn')
                    """,
                    ("$article", removed.ArticleId),
                    ("$service", removed.Service),
                    ("$process", removed.Process),
                    ("$version", removed.Version),
                    ("$json", JsonSerializer.Serialize(removed, JsonDefaults.Options))
                ),
            cancellation
        );

    public Task<IReadOnlyList<ProcessReported>> ListProcessesAsync(
        DateTimeOffset since,
        CancellationToken cancellation
    ) =>
        Task.FromResult<IReadOnlyList<ProcessReported>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<ProcessReported>(0),
                    "SELECT json FROM processes WHERE reported_at >= $since ORDER BY service, process",
                    ("$since", since.ToUnixTimeMilliseconds())
                )
            )
        );

    public Task<IReadOnlyList<ArticleRemoved>> ListRemovalsAsync(string articleId, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<ArticleRemoved>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<ArticleRemoved>(0),
                    "SELECT json FROM removals WHERE article = $article ORDER BY service, process",
                    ("$article", articleId)
                )
            )
        );
}
