using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Ingestion.Sources;

/// <summary>Sources in SQLite.</summary>
internal sealed class SqliteSourceStore(SqliteDatabase sqlite) : ISourceStore
{
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS sources (id TEXT PRIMARY KEY, name TEXT NOT NULL, next_poll INTEGER NOT NULL, json TEXT NOT NULL, state TEXT NOT NULL) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS sources_due ON sources (next_poll);
        CREATE TABLE IF NOT EXISTS source_notes (source TEXT NOT NULL, key TEXT NOT NULL, at INTEGER NOT NULL, json TEXT NOT NULL, PRIMARY KEY (source, key)) STRICT, WITHOUT ROWID;
        """;

    public Task<IReadOnlyList<FeedSource>> ListAsync(CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<FeedSource>>(
            sqlite.Read(connection => connection.Query(ReadSource, "SELECT json, state FROM sources ORDER BY name, id"))
        );

    public Task<FeedSource?> FindAsync(string id, CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection =>
                connection
                    .Query(ReadSource, "SELECT json, state FROM sources WHERE id = $id", ("$id", id))
                    .SingleOrDefault()
            )
        );

    public Task<bool> AddAsync(FeedSource source, CancellationToken cancellation) =>
        WriteAsync(
            "INSERT OR IGNORE INTO sources (id, name, next_poll, json, state) VALUES ($id, $name, $next, $json, $state)",
            source,
            cancellation
        );

    public Task<bool> ReplaceAsync(FeedSource source, CancellationToken cancellation) =>
        WriteAsync(
            "UPDATE sources SET name = $name, next_poll = $next, json = $json, state = $state WHERE id = $id",
            source,
            cancellation
        );

    public Task SetStateAsync(string id, SourceState state, CancellationToken cancellation) =>
        sqlite.WriteAsync(connection => SetState(connection, id, state), cancellation);

    public Task<bool> RemoveAsync(string id, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
            {
                connection.Execute("DELETE FROM source_notes WHERE source = $id", ("$id", id));
                return connection.Execute("DELETE FROM sources WHERE id = $id", ("$id", id)) == 1;
            },
            cancellation
        );

    public Task<bool> AddNoteAsync(SourceNote note, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
            {
                var isNew =
                    connection.Execute(
                        "INSERT OR IGNORE INTO source_notes (source, key, at, json) VALUES ($source, $key, $at, $json)",
                        ("$source", note.SourceId),
                        ("$key", note.Key),
                        ("$at", note.At.ToUnixTimeMilliseconds()),
                        ("$json", JsonSerializer.Serialize(note, ExtensibleRecord.StoredJson))
                    ) == 1;
                if (isNew)
                    connection.Execute(
                        "DELETE FROM source_notes WHERE source = $source AND key NOT IN (SELECT key FROM source_notes WHERE source = $source ORDER BY at DESC, key LIMIT 0 + $most)",
                        ("$source", note.SourceId),
                        ("$most", SourceNote.Most)
                    );
                return isNew;
            },
            cancellation
        );

    public Task RemoveNoteAsync(SourceNote note, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "DELETE FROM source_notes WHERE source = $source AND key = $key",
                    ("$source", note.SourceId),
                    ("$key", note.Key)
                ),
            cancellation
        );

    public Task<IReadOnlyList<SourceNote>> ListNotesAsync(string? sourceId, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<SourceNote>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<SourceNote>(0),
                    "SELECT json FROM source_notes WHERE $source IS NULL OR source = $source ORDER BY at DESC, key",
                    ("$source", sourceId)
                )
            )
        );

    public Task<FeedSource?> ClaimDueAsync(
        DateTimeOffset now,
        DateTimeOffset until,
        IReadOnlyCollection<string> busyHosts,
        CancellationToken cancellation
    ) =>
        sqlite.WriteAsync(
            connection =>
            {
                var due = connection
                    .Query(
                        ReadSource,
                        """
                        SELECT json, state FROM sources
                        WHERE next_poll <= $now AND coalesce(json_extract(json, '$.paused'), 0) = 0 AND json_extract(state, '$.givenUp') IS NULL
                            AND coalesce(json_extract(json, '$.host'), '') NOT IN (SELECT value FROM json_each($busy))
                        ORDER BY coalesce(json_extract(json, '$.priority'), 0) DESC, next_poll LIMIT 1
                        """,
                        ("$now", now.ToUnixTimeMilliseconds()),
                        ("$busy", JsonSerializer.Serialize(busyHosts))
                    )
                    .SingleOrDefault();
                if (due is not null)
                    SetState(connection, due.Id, due.State with { NextPoll = until });
                return due;
            },
            cancellation
        );

    private Task<bool> WriteAsync(string sql, FeedSource source, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    sql,
                    ("$id", source.Id),
                    ("$name", source.Name),
                    ("$next", source.State.NextPoll.ToUnixTimeMilliseconds()),
                    ("$json", JsonSerializer.Serialize(source, ExtensibleRecord.StoredJson)),
                    ("$state", JsonSerializer.Serialize(source.State, ExtensibleRecord.StoredJson))
                ) == 1,
            cancellation
        );

    private static int SetState(SqliteConnection connection, string id, SourceState state) =>
        connection.Execute(
            // The settings were written with the state of that time, whose headlines must not outlive an erasure.
            """
            UPDATE sources SET next_poll = $next, state = $state, json = json_remove(json, '$.state.latest')
            WHERE id = $id
            """,
            ("$id", id),
            ("$next", state.NextPoll.ToUnixTimeMilliseconds()),
            ("$state", JsonSerializer.Serialize(state, ExtensibleRecord.StoredJson))
        );

    private static FeedSource ReadSource(SqliteDataReader row) =>
        row.GetDocument<FeedSource>(0) with
        {
            State = row.GetDocument<SourceState>(1),
        };
}
