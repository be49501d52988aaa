using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Stores;
using Broadsheet.Stores.Backup;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Acceptances and receipts in SQLite. Times are milliseconds since 1970.</summary>
internal sealed class SqliteAcceptanceStore(SqliteDatabase sqlite) : IAcceptanceStore
{
    // Receipts are stored in the order of arrival. Articles that arrive together then share pages of the file, and
    // updating their steps writes less. (Files of earlier releases are sorted by id.)
    public const string Schema = $"""
        CREATE TABLE IF NOT EXISTS acceptances (id TEXT PRIMARY KEY, article TEXT NOT NULL, json TEXT NOT NULL) STRICT;
        CREATE INDEX IF NOT EXISTS acceptances_by_article ON acceptances (article);
        CREATE INDEX IF NOT EXISTS acceptances_takedowns ON acceptances (id) WHERE {IsTakedown};
        CREATE TABLE IF NOT EXISTS receipts (
            id TEXT PRIMARY KEY, received INTEGER, fingerprint TEXT, version INTEGER NOT NULL DEFAULT 0, stored INTEGER, path TEXT,
            indexed_version INTEGER NOT NULL DEFAULT 0, indexed INTEGER, visible_version INTEGER NOT NULL DEFAULT 0, visible INTEGER
        ) STRICT;
        CREATE TABLE IF NOT EXISTS parts (id TEXT PRIMARY KEY, article TEXT NOT NULL) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS receipts_by_age ON receipts ({LastChange}) WHERE {CanExpire};
        """;

    private const string IsTakedown = "json_extract(json, '$.isTakedown') IS NOT NULL";

    private const string LastChange = "max(coalesce(received, 0), coalesce(stored, 0))";

    // An expired receipt has a version and no path. It counts as complete, so that a repeated copy does not keep it.
    // With OR in its condition, SQLite would not use the index.
    private const string CanExpire =
        "iif(path IS NULL, received NOT NULL, min(indexed_version, visible_version) >= version)";

    public WriteJournal Journal { get; } =
        new SqliteWriteJournal(sqlite, ("receipts", "receipts"), ("receipts", "parts"));

    public Task AddAsync(IReadOnlyList<Acceptance> acceptances, CancellationToken cancellation)
    {
        var written = acceptances
            .Select(acceptance => (acceptance, JsonSerializer.SerializeToUtf8Bytes(acceptance, JsonDefaults.Options)))
            .ToList();
        return sqlite.WriteAsync(
            connection =>
            {
                foreach (var (acceptance, json) in written)
                {
                    connection.Execute(
                        "INSERT INTO acceptances (id, article, json) VALUES ($id, $article, CAST($json AS TEXT))",
                        ("$id", Key(acceptance.Id)),
                        ("$article", acceptance.ArticleId),
                        ("$json", json)
                    );
                    connection.Execute(
                        """
                        INSERT INTO receipts (id, received, fingerprint) VALUES ($id, $received, $fingerprint)
                        ON CONFLICT (id) DO UPDATE SET received = excluded.received, fingerprint = coalesce(excluded.fingerprint, fingerprint)
                        """,
                        ("$id", acceptance.ArticleId),
                        ("$received", acceptance.ReceivedAt.ToUnixTimeMilliseconds()),
                        ("$fingerprint", acceptance.Fingerprint)
                    );
                }
                return acceptances.Count;
            },
            cancellation
        );
    }

    public Task<IReadOnlyList<Acceptance>> ListWaitingAsync(Guid after, int limit, CancellationToken cancellation) =>
        QueryAcceptancesAsync("WHERE id > $after ORDER BY id LIMIT $limit", ("$after", Key(after)), ("$limit", limit));

    public Task<IReadOnlyList<Acceptance>> ListWaitingAsync(
        IReadOnlyList<string> articleIds,
        IReadOnlyList<Guid> except,
        CancellationToken cancellation
    ) =>
        QueryAcceptancesAsync(
            """
            INDEXED BY acceptances_by_article WHERE article IN (SELECT value FROM json_each($articles))
            AND id NOT IN (SELECT value FROM json_each($except)) ORDER BY id
            """,
            ("$articles", JsonSerializer.Serialize(articleIds)),
            ("$except", JsonSerializer.Serialize(except.Select(Key)))
        );

    public Task<IReadOnlyList<Acceptance>> ListTakedownsAsync(Guid after, int limit, CancellationToken cancellation) =>
        QueryAcceptancesAsync(
            $"INDEXED BY acceptances_takedowns WHERE {IsTakedown} AND id > $after ORDER BY id LIMIT $limit",
            ("$after", Key(after)),
            ("$limit", limit)
        );

    private Task<IReadOnlyList<Acceptance>> QueryAcceptancesAsync(string rest, params (string, object?)[] parameters) =>
        Task.FromResult<IReadOnlyList<Acceptance>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<Acceptance>(0),
                    $"SELECT json FROM acceptances {rest}",
                    parameters
                )
            )
        );

    public async Task<IReadOnlySet<Guid>> FilterWaitingAsync(
        IReadOnlyCollection<Guid> ids,
        CancellationToken cancellation
    ) =>
        (
            await sqlite.ReadOnWriterAsync(
                connection =>
                    connection.Query(
                        row => Guid.ParseExact(row.GetString(0), "N"),
                        "SELECT id FROM acceptances WHERE id IN (SELECT value FROM json_each($ids))",
                        ("$ids", JsonSerializer.Serialize(ids.Select(Key)))
                    ),
                cancellation
            )
        ).ToHashSet();

    public Task ReplaceAsync(Acceptance acceptance, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE acceptances SET json = $json WHERE id = $id",
                    ("$id", Key(acceptance.Id)),
                    ("$json", JsonSerializer.Serialize(acceptance, JsonDefaults.Options))
                ),
            cancellation
        );

    public Task RemoveAsync(Guid id, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection => connection.Execute("DELETE FROM acceptances WHERE id = $id", ("$id", Key(id))),
            cancellation
        );

    public Task RecordAsync(ArticleStored stored, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
            {
                connection.Execute("DELETE FROM acceptances WHERE id = $id", ("$id", Key(stored.ReceiptId)));
                if (stored.ReceivedAs is { } part)
                    connection.Execute(
                        "INSERT OR REPLACE INTO parts (id, article) VALUES ($id, $article)",
                        ("$id", part),
                        ("$article", stored.ArticleId)
                    );
                else
                    connection.Execute("DELETE FROM parts WHERE id = $id", ("$id", stored.ArticleId));
                return connection.Execute(
                    """
                    INSERT INTO receipts (id, version, stored, path) VALUES ($id, $version, $stored, $path)
                    ON CONFLICT (id) DO UPDATE SET version = excluded.version, stored = excluded.stored, path = excluded.path WHERE excluded.version > version
                    """,
                    ("$id", stored.ArticleId),
                    ("$version", stored.Version),
                    ("$stored", stored.StoredAt.ToUnixTimeMilliseconds()),
                    ("$path", stored.Path)
                );
            },
            cancellation
        );

    public Task RecordAsync(ArticleIndexed indexed, CancellationToken cancellation) =>
        WriteStepAsync("indexed", indexed.ArticleId, indexed.Version, indexed.IndexedAt, cancellation);

    public Task RecordAsync(ArticleVisible visible, CancellationToken cancellation) =>
        WriteStepAsync("visible", visible.ArticleId, visible.Version, visible.VisibleAt, cancellation);

    private Task<int> WriteStepAsync(
        string step,
        string id,
        int version,
        DateTimeOffset at,
        CancellationToken cancellation
    ) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    $"""
                    INSERT INTO receipts (id, {step}_version, {step}) VALUES ($id, $version, $at)
                    ON CONFLICT (id) DO UPDATE SET {step}_version = excluded.{step}_version, {step} = excluded.{step} WHERE excluded.{step}_version > {step}_version
                    """,
                    ("$id", id),
                    ("$version", version),
                    ("$at", at.ToUnixTimeMilliseconds())
                ),
            cancellation
        );

    public async Task<ReceiptState?> FindAsync(string articleId, CancellationToken cancellation) =>
        (await FindAllAsync([articleId], cancellation))[0];

    public async Task<IReadOnlyList<ReceiptState?>> FindAllAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    )
    {
        if (ids is [])
            return [];
        var receipts = await sqlite.ReadOnWriterAsync(
            connection =>
                connection.Query(
                    row => ReadReceipt(row, row.GetString(10)),
                    """
                    SELECT own.received, own.fingerprint, whole.version, whole.stored, whole.path,
                        whole.indexed_version, whole.indexed, whole.visible_version, whole.visible,
                        parts.article, own.id
                    FROM receipts own LEFT JOIN parts ON parts.id = own.id
                        JOIN receipts whole ON whole.id = coalesce(parts.article, own.id)
                    WHERE own.id IN (SELECT value FROM json_each($ids))
                    """,
                    ("$ids", JsonSerializer.Serialize(ids))
                ),
            cancellation
        );
        var found = receipts.ToDictionary(receipt => receipt.Id);
        return [.. ids.Select(found.GetValueOrDefault)];
    }

    public Task<IReadOnlyList<ReceiptState>> ListReceiptsAsync(
        string after,
        int limit,
        CancellationToken cancellation
    ) => QueryReceiptsAsync("> $after ORDER BY receipts.id LIMIT $limit", ("$after", after), ("$limit", limit));

    public Task<IReadOnlyList<ReceiptState>> ListReceiptsAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    ) => QueryReceiptsAsync("IN (SELECT value FROM json_each($ids))", ("$ids", JsonSerializer.Serialize(ids)));

    public Task<IReadOnlyList<string>> ListExpiredAsync(
        DateTimeOffset before,
        int limit,
        CancellationToken cancellation
    ) =>
        Task.FromResult<IReadOnlyList<string>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetString(0),
                    $"SELECT id FROM receipts INDEXED BY receipts_by_age WHERE {CanExpire} "
                        + $"AND {LastChange} < $before LIMIT $limit",
                    ("$before", before.ToUnixTimeMilliseconds()),
                    ("$limit", limit)
                )
            )
        );

    public Task ExpireAsync(IReadOnlyList<string> ids, DateTimeOffset before, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    $"""
                    UPDATE receipts SET stored = max(stored, coalesce(indexed, 0), coalesce(visible, 0)),
                        received = NULL, path = NULL,
                        indexed_version = 0, indexed = NULL, visible_version = 0, visible = NULL
                    WHERE id IN (SELECT value FROM json_each($ids)) AND {CanExpire} AND +{LastChange} < $before
                    """,
                    ("$ids", JsonSerializer.Serialize(ids)),
                    ("$before", before.ToUnixTimeMilliseconds())
                ),
            cancellation
        );

    private Task<IReadOnlyList<ReceiptState>> QueryReceiptsAsync(string ofId, params (string, object?)[] parameters) =>
        Task.FromResult<IReadOnlyList<ReceiptState>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => ReadReceipt(row, row.GetString(10)),
                    $"""
                    SELECT received, fingerprint, version, stored, path, indexed_version, indexed, visible_version,
                        visible, parts.article, receipts.id
                    FROM receipts LEFT JOIN parts ON parts.id = receipts.id
                    WHERE receipts.id {ofId}
                    """,
                    parameters
                )
            )
        );

    private static ReceiptState ReadReceipt(SqliteDataReader row, string id)
    {
        var receipt = new ReceiptState
        {
            Id = id,
            Received = Time(row, 0),
            Fingerprint = row.IsDBNull(1) ? null : row.GetString(1),
            Version = row.GetInt32(2),
            Stored = Time(row, 3),
            Path = row.IsDBNull(4) ? null : row.GetString(4),
            Indexed = new ReceiptStep(row.GetInt32(5), Time(row, 6)),
            Visible = new ReceiptStep(row.GetInt32(7), Time(row, 8)),
            PartOf = row.IsDBNull(9) ? null : row.GetString(9),
        };
        return receipt is { Version: > 0, Path: null }
            ? receipt.FillExpired(new(receipt.Version, receipt.Stored))
            : receipt;
    }

    public Task RestoreReceiptAsync(ReceiptState receipt, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
            {
                if (receipt.PartOf is { } whole)
                    connection.Execute(
                        "INSERT OR REPLACE INTO parts (id, article) VALUES ($id, $article)",
                        ("$id", receipt.Id),
                        ("$article", whole)
                    );
                return connection.Execute(
                    """
                    INSERT OR REPLACE INTO receipts (id, received, fingerprint, version, stored, path, indexed_version,
                        indexed, visible_version, visible)
                    VALUES ($id, $received, $fingerprint, $version, $stored, $path, $indexedVersion, $indexed,
                        $visibleVersion, $visible)
                    """,
                    ("$id", receipt.Id),
                    ("$received", receipt.Received?.ToUnixTimeMilliseconds()),
                    ("$fingerprint", receipt.Fingerprint),
                    ("$version", receipt.Version),
                    ("$stored", receipt.Stored?.ToUnixTimeMilliseconds()),
                    ("$path", receipt.Path),
                    ("$indexedVersion", receipt.Indexed.Version),
                    ("$indexed", receipt.Indexed.At?.ToUnixTimeMilliseconds()),
                    ("$visibleVersion", receipt.Visible.Version),
                    ("$visible", receipt.Visible.At?.ToUnixTimeMilliseconds())
                );
            },
            cancellation
        );

    public Task<int> CountWaitingAsync(string articleId, CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection =>
                connection
                    .Query(
                        row => row.GetInt32(0),
                        "SELECT count(*) FROM acceptances WHERE article = $id",
                        ("$id", articleId)
                    )
                    .Single()
            )
        );

    public Task<Backlog> GetBacklogAsync(CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection =>
                connection
                    .Query(
                        row => new Backlog(
                            row.GetInt64(0),
                            row.IsDBNull(1) ? null : JsonSerializer.Deserialize<DateTimeOffset>(row.GetString(1))
                        ),
                        """
                        SELECT count(*), (SELECT json_quote(json_extract(json, '$.receivedAt')) FROM acceptances ORDER BY id LIMIT 1)
                        FROM acceptances
                        """
                    )
                    .Single()
            )
        );

    public Task<bool> IsEmptyAsync(CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection =>
                connection.Query(row => row.GetInt32(0), "SELECT NOT EXISTS (SELECT 1 FROM receipts)").Single() == 1
            )
        );

    public Task<string?> GetMissingAsync(CancellationToken cancellation)
    {
        sqlite.Read(connection => connection.Query(row => row.GetInt32(0), "SELECT count(*) FROM sqlite_schema"));
        return Task.FromResult<string?>(null);
    }

    private static string Key(Guid id) => id.ToString("N", CultureInfo.InvariantCulture);

    private static DateTimeOffset? Time(SqliteDataReader row, int column) =>
        row.IsDBNull(column) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(column));
}
