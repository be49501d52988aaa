using Broadsheet.Admin;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Stores;

namespace Broadsheet.Ingestion;

/// <summary>The service's SQLite file. Document collections add their own tables to it.</summary>
internal sealed class IngestionDatabase(string path) : IDisposable
{
    public SqliteDatabase Sqlite { get; } =
        SqliteDatabase.OpenPrimary(
            path,
            SqliteAcceptanceStore.Schema + SqliteSourceStore.Schema + AdminStores.Schema,
            AdminStores.Upgrades
        );

    public void Dispose() => Sqlite.Dispose();
}
