using System.Runtime.CompilerServices;
using Broadsheet.Admin.Access;
using Broadsheet.Admin.Backup;
using Broadsheet.Admin.FailedMessages;
using Broadsheet.Api;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site.Addresses;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Admin;

/// <summary>The parts of a backup that Admin stores, and the schedule of backups.</summary>
internal static class AdminBackup
{
    /// <summary>Adds the record of backups and, if a target is set, the schedule.</summary>
    public static void AddBackupSchedule(this WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<BackupOptions>("Backup");
        builder.Services.AddDocuments(ServiceOptions.IngestionName, BackupState.Schema);
        builder.Services.AddSingleton<BackupLog>().AddSingleton<OwnApi>().AddSingleton<BackupDownload>();
        builder.AddMeasurement("reported backups", (services, cancellation) =>
            services.GetRequiredService<BackupLog>().RecordMetricsAsync(cancellation)
        );
        if (!string.IsNullOrWhiteSpace(builder.Configuration["Backup:Target"]))
            builder.Services.AddJob<BackupScheduler>();
        // Packages back up by default, so a trial on localhost has a target too.
        if (!string.IsNullOrWhiteSpace(builder.Configuration["Backup:Target"]))
            builder.Services.AddSingleton(
                new Sender("backups", "backups")
                {
                    HasRecipients = (services, _) => Task.FromResult(!services.GetAddresses().IsFromTrial),
                }
            );
    }

    public static void AddAdminBackup(this IServiceCollection services)
    {
        services.AddBackupPart<IApiKeyStore, ApiKeyRecord>(
            ServiceOptions.IngestionName,
            "keys",
            (store, cancellation) => BackupPaging.ReadListAsync(() => store.ListAsync(cancellation)),
            async (store, key, cancellation) =>
            {
                if (await store.FindAsync(key.Hash, cancellation) is null)
                    await store.AddAsync(key, cancellation);
            },
            (store, hash, cancellation) => store.RemoveAsync(hash, evenTheLast: true, cancellation)
        );
        services.AddBackupPart<IFailedMessageStore, FailedMessage>(
            ServiceOptions.IngestionName,
            "failed-messages",
            (store, cancellation) => ReadFailedAsync(store, cancellation),
            async (store, message, cancellation) =>
            {
                if (await store.FindAsync(message.Id, cancellation) is null)
                    await store.AddAsync(message, cancellation);
            },
            async (store, id, cancellation) =>
            {
                if (await store.FindAsync(id, cancellation) is { } message)
                    await store.RemoveAsync(message, cancellation);
            }
        );
    }

    private static async IAsyncEnumerable<FailedMessage> ReadFailedAsync(
        IFailedMessageStore store,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        foreach (var message in await store.ListAsync(cancellation))
            if (await store.FindAsync(message.Id, cancellation) is { } complete)
                yield return complete;
    }
}
