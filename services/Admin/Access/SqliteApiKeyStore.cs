using Broadsheet.Api;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Admin.Access;

/// <summary>Keys in SQLite.</summary>
internal sealed class SqliteApiKeyStore(SqliteDatabase sqlite) : IApiKeyStore
{
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS keys (
            hash TEXT PRIMARY KEY, made_at INTEGER NOT NULL, hint TEXT, label TEXT, last_used INTEGER, scopes TEXT,
            sections TEXT, policy TEXT, profile TEXT
        ) STRICT, WITHOUT ROWID;
        """;

    /// <summary>Migrates files of earlier releases, in which keys have only a hash and a time.</summary>
    public const string Upgrade = """
        CREATE TABLE IF NOT EXISTS keys (hash TEXT PRIMARY KEY, made_at INTEGER NOT NULL) STRICT, WITHOUT ROWID;
        ALTER TABLE keys ADD COLUMN hint TEXT;
        ALTER TABLE keys ADD COLUMN label TEXT;
        ALTER TABLE keys ADD COLUMN last_used INTEGER;
        """;

    /// <summary>Adds the scopes of keys.</summary>
    public const string ScopesUpgrade = "ALTER TABLE keys ADD COLUMN scopes TEXT;";

    /// <summary>Adds the section limits of keys.</summary>
    public const string SectionsUpgrade = "ALTER TABLE keys ADD COLUMN sections TEXT;";

    /// <summary>Adds the review policies and agency profiles of keys.</summary>
    public const string PolicyUpgrade = """
        ALTER TABLE keys ADD COLUMN policy TEXT;
        ALTER TABLE keys ADD COLUMN profile TEXT;
        """;

    private const string Columns = "hash, made_at, hint, label, last_used, scopes, sections, policy, profile";

    public Task<ApiKeyRecord?> FindAsync(string hash, CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection =>
                connection
                    .Query(Read, $"SELECT {Columns} FROM keys WHERE hash = $hash", ("$hash", hash))
                    .SingleOrDefault()
            )
        );

    public Task<IReadOnlyList<ApiKeyRecord>> ListAsync(CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<ApiKeyRecord>>(
            sqlite.Read(connection => connection.Query(Read, $"SELECT {Columns} FROM keys ORDER BY made_at, hash"))
        );

    public Task<bool> AddFirstAsync(ApiKeyRecord key, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Query(row => row.GetInt32(0), "SELECT count(*) FROM keys").Single() == 0
                && Insert(connection, key),
            cancellation
        );

    public Task AddAsync(ApiKeyRecord key, CancellationToken cancellation) =>
        sqlite.WriteAsync(connection => Insert(connection, key), cancellation);

    public Task<bool> RemoveAsync(string hash, bool evenTheLast, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "DELETE FROM keys WHERE hash = $hash AND ($even OR EXISTS ("
                        + "SELECT 1 FROM keys WHERE hash <> $hash AND (scopes IS NULL OR instr(scopes, $scope))))",
                    ("$scope", KeyScope.Operate),
                    ("$hash", hash),
                    ("$even", evenTheLast)
                ) == 1,
            cancellation
        );

    public Task SetLastUsedAsync(string hash, DateTimeOffset at, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "UPDATE keys SET last_used = max(coalesce(last_used, 0), $at) WHERE hash = $hash",
                    ("$at", at.ToUnixTimeMilliseconds()),
                    ("$hash", hash)
                ),
            cancellation
        );

    private static bool Insert(SqliteConnection connection, ApiKeyRecord key) =>
        connection.Execute(
            $"INSERT INTO keys ({Columns}) "
                + "VALUES ($hash, $made, $hint, $label, $used, $scopes, $sections, $policy, $profile)",
            ("$hash", key.Hash),
            ("$made", key.MadeAt.ToUnixTimeMilliseconds()),
            ("$hint", key.Hint),
            ("$label", key.Label),
            ("$used", key.LastUsed?.ToUnixTimeMilliseconds()),
            ("$scopes", key.Scopes),
            ("$sections", key.Sections),
            ("$policy", key.Policy),
            ("$profile", key.Profile)
        ) == 1;

    private static ApiKeyRecord Read(SqliteDataReader row) =>
        new()
        {
            Hash = row.GetString(0),
            MadeAt = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)),
            Hint = row.IsDBNull(2) ? null : row.GetString(2),
            Label = row.IsDBNull(3) ? null : row.GetString(3),
            Scopes = row.IsDBNull(5) ? null : row.GetString(5),
            Sections = row.IsDBNull(6) ? null : row.GetString(6),
            Policy = row.IsDBNull(7) ? null : row.GetString(7),
            Profile = row.IsDBNull(8) ? null : row.GetString(8),
            LastUsed = row.IsDBNull(4) ? null : DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(4)),
        };
}
