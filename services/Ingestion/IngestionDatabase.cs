using Broadsheet.Access;
using Broadsheet.Ingestion.Backup;
using Broadsheet.Ingestion.FailedMessages;
using Broadsheet.Ingestion.Mirrors;
using Broadsheet.Ingestion.Removals;
using Broadsheet.Intake.Acceptances;
using Broadsheet.Sources;
using Broadsheet.Sources.WebSub;
using Broadsheet.Stores;
using Broadsheet.Subscribers;

namespace Broadsheet.Ingestion;

/// <summary>
/// The service's SQLite file: acceptances, sources, subscriptions, subscribers, API keys, operators' sessions, the
/// states of mirrors and failed messages.
/// </summary>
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
                + SqliteMirrorStore.Schema
                + SqliteSubscriptionStore.Schema
                + SqliteSubscriberStore.Schema
                + SqliteFailedMessageStore.Schema
                + SqlitePurgeStore.Schema
                + SqliteRemovalStore.Schema,
            upgrades: [SqliteApiKeyStore.Upgrade, SqliteApiKeyStore.ScopesUpgrade, SqliteApiKeyStore.SectionsUpgrade]
        );

    public void Dispose() => Sqlite.Dispose();
}
