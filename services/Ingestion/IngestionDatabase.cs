using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Admin.Backup;
using Broadsheet.Ingestion.Admin.FailedMessages;
using Broadsheet.Ingestion.Admin.Removals;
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
            SqliteAcceptanceStore.Schema
                + SqliteSourceStore.Schema
                + SqliteApiKeyStore.Schema
                + SqliteOperatorSessionStore.Schema
                + SqliteRestoreLogStore.Schema
                + SqliteFailedMessageStore.Schema
                + SqlitePurgeStore.Schema
                + SqliteRemovalStore.Schema,
            upgrades:
            [
                SqliteApiKeyStore.Upgrade,
                SqliteApiKeyStore.ScopesUpgrade,
                SqliteApiKeyStore.SectionsUpgrade,
                SqliteApiKeyStore.PolicyUpgrade,
            ]
        );

    public void Dispose() => Sqlite.Dispose();
}
