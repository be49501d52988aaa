using Broadsheet.Admin.Access;
using Broadsheet.Admin.Backup;
using Broadsheet.Admin.FailedMessages;
using Broadsheet.Admin.Removals;
using Broadsheet.Stores;

namespace Broadsheet.Admin;

/// <summary>Admin's stores, which are in the database of Ingestion.</summary>
public static class AdminStores
{
    /// <summary>The tables in SQLite.</summary>
    public const string Schema =
        SqliteApiKeyStore.Schema
        + SqliteOperatorSessionStore.Schema
        + SqliteRestoreLogStore.Schema
        + SqliteFailedMessageStore.Schema
        + SqlitePurgeStore.Schema
        + SqliteRemovalStore.Schema;

    /// <summary>The migrations of the SQLite file, from its first version to its fifth.</summary>
    public static IReadOnlyList<string> Upgrades { get; } =
    [
        SqliteApiKeyStore.Upgrade,
        SqliteApiKeyStore.ScopesUpgrade,
        SqliteApiKeyStore.SectionsUpgrade,
        SqliteApiKeyStore.PolicyUpgrade,
    ];

    internal static void AddAdminStores(this IServiceCollection services, string service)
    {
        services.AddStore<IApiKeyStore>(
            service,
            file => new SqliteApiKeyStore(file),
            mongo => new MongoApiKeyStore(mongo)
        );
        services.AddStore<IOperatorSessionStore>(
            service,
            file => new SqliteOperatorSessionStore(file),
            mongo => new MongoOperatorSessionStore(mongo)
        );
        services.AddStore<IRestoreLogStore>(
            service,
            file => new SqliteRestoreLogStore(file),
            mongo => new MongoRestoreLogStore(mongo)
        );
        services.AddStore<IFailedMessageStore>(
            service,
            file => new SqliteFailedMessageStore(file),
            mongo => new MongoFailedMessageStore(mongo)
        );
        services.AddStore<IPurgeStore>(
            service,
            file => new SqlitePurgeStore(file),
            mongo => new MongoPurgeStore(mongo)
        );
        services.AddStore<IRemovalStore>(
            service,
            file => new SqliteRemovalStore(file),
            mongo => new MongoRemovalStore(mongo)
        );
    }
}
