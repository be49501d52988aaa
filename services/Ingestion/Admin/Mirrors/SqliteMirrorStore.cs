using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Ingestion.Admin.Mirrors;

/// <summary>States of mirrors in SQLite.</summary>
internal sealed class SqliteMirrorStore(SqliteDatabase sqlite) : IMirrorStore
{
    public const string Schema =
        "CREATE TABLE IF NOT EXISTS mirrors (id TEXT PRIMARY KEY, json TEXT NOT NULL) STRICT, WITHOUT ROWID;";

    public async Task<MirrorSnapshot> ReadSnapshotAsync(CancellationToken cancellation) =>
        (sqlite.Read(Find) ?? await sqlite.WriteAsync(FindOrMake, cancellation)).States();

    public Task<MirrorSnapshot> ChangeAsync(
        string host,
        Func<MirrorState, MirrorState> change,
        CancellationToken cancellation
    ) =>
        sqlite.WriteAsync(
            connection =>
            {
                var before = FindOrMake(connection);
                var after = before.With(host, change);
                if (after != before)
                    Save(connection, after);
                return after.States();
            },
            cancellation
        );

    private static MirrorRecord? Find(SqliteConnection connection) =>
        connection
            .Query(
                row => row.GetDocument<MirrorRecord>(0),
                "SELECT json FROM mirrors WHERE id = $id",
                ("$id", MirrorRecord.OnlyId)
            )
            .SingleOrDefault();

    private static MirrorRecord FindOrMake(SqliteConnection connection)
    {
        if (Find(connection) is { } stored)
            return stored;
        var made = MirrorRecord.Create();
        Save(connection, made);
        return made;
    }

    private static void Save(SqliteConnection connection, MirrorRecord record) =>
        connection.Execute(
            "INSERT OR REPLACE INTO mirrors (id, json) VALUES ($id, $json)",
            ("$id", record.Id),
            ("$json", JsonSerializer.Serialize(record, JsonDefaults.Options))
        );
}
