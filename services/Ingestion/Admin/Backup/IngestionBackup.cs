using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Ingestion.Access;
using Broadsheet.Ingestion.Admin.FailedMessages;
using Broadsheet.Ingestion.Admin.Mirrors;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Stores.Backup;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Admin.Backup;

/// <summary>
/// The parts of a backup that Ingestion stores. Acceptances are read before Storage's parts, so that an article that is
/// confirmed meanwhile is in one of them. Parts are restored in reverse order.
/// </summary>
internal static class IngestionBackup
{
    /// <summary>Name of the service in <see cref="BackupPart.Service"/>.</summary>
    public const string Service = "ingestion";

    /// <summary>Name of the part with the receipts.</summary>
    public const string ReceiptsPart = "receipts";

    private const int PageSize = 500;

    /// <summary>Adds the record of backups and, if a target is set, the schedule.</summary>
    public static void AddBackupSchedule(this WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<BackupOptions>("Backup");
        builder.Services.AddDocuments(Service, BackupState.Schema);
        builder.Services.AddSingleton<BackupLog>().AddSingleton<OwnApi>().AddSingleton<BackupDownload>();
        builder.AddMeasurement("reported backups", (services, cancellation) =>
            services.GetRequiredService<BackupLog>().RecordMetricsAsync(cancellation)
        );
        if (!string.IsNullOrWhiteSpace(builder.Configuration["Backup:Target"]))
            builder.Services.AddHostedService<BackupScheduler>();
    }

    public static void AddIngestionBackup(this IServiceCollection services)
    {
        services.AddSingleton<PublicationBackup>();
        services.AddBackupPart<PublicationBackup, PublicationBackup.FileRecord>(
            Service,
            "publication",
            (files, cancellation) => files.ReadFilesAsync(cancellation),
            (files, file, cancellation) => files.RestoreFileAsync(file, cancellation),
            (files, id, _) =>
            {
                files.SetAside(id);
                return Task.CompletedTask;
            }
        );
        services.AddBackupPart<IAcceptanceStore, Acceptance>(
            Service,
            "acceptances",
            (store, cancellation) =>
                BackupPaging.ReadPagesAsync<Acceptance>(
                    last => store.ListWaitingAsync(last?.Id ?? Guid.Empty, PageSize, cancellation),
                    cancellation
                ),
            async (store, acceptance, cancellation) =>
            {
                if ((await store.FilterWaitingAsync([acceptance.Id], cancellation)).Count == 0)
                    await store.AddAsync([acceptance], cancellation);
            }
        );
        services.AddBackupPart<IAcceptanceStore, ReceiptState>(
            Service,
            ReceiptsPart,
            (store, cancellation) =>
                BackupPaging
                    .ReadPagesAsync<ReceiptState>(
                        last => store.ListReceiptsAsync(last?.Id ?? "", PageSize, cancellation),
                        cancellation
                    )
                    .Where(receipt => receipt.Version != Erasure.Version),
            async (store, receipt, cancellation) =>
            {
                var known = await store.FindAsync(receipt.Id, cancellation);
                if (
                    known is null
                    || known.Version <= receipt.Version
                    || (known.Version != Erasure.Version && known.Received < receipt.Received)
                )
                    await store.RestoreReceiptAsync(receipt, cancellation);
            },
            changes: (store, _) =>
                new(store.Journal, (ids, cancellation) =>
                    BackupPaging
                        .ReadListAsync(() => store.ListReceiptsAsync(ids, cancellation))
                        .Where(receipt => receipt.Version != Erasure.Version)
                )
        );
        services.AddBackupPart<ISourceStore, FeedSource>(
            Service,
            "sources",
            (store, cancellation) => BackupPaging.ReadListAsync(() => store.ListAsync(cancellation)),
            async (store, source, cancellation) =>
            {
                if (!await store.AddAsync(source, cancellation))
                    await store.ReplaceAsync(source, cancellation);
            },
            (store, id, cancellation) => store.RemoveAsync(id, cancellation)
        );
        services.AddBackupPart<ISourceStore, SourceNote>(
            Service,
            "source-notes",
            (store, cancellation) => BackupPaging.ReadListAsync(() => store.ListNotesAsync(null, cancellation)),
            (store, note, cancellation) => store.AddNoteAsync(note, cancellation)
        );
        services.AddBackupPart<MirrorStore, MirrorState>(
            Service,
            "mirrors",
            (store, cancellation) =>
                BackupPaging.ReadListAsync(async () => (await store.ReadSnapshotAsync(cancellation)).Mirrors),
            (store, mirror, cancellation) => store.ChangeAsync(mirror.Host, _ => mirror, cancellation)
        );
        services.AddBackupPart<IApiKeyStore, ApiKeyRecord>(
            Service,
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
            Service,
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
