using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Sources;

namespace Broadsheet.Ingestion;

/// <summary>
/// The parts of a backup that Ingestion stores. Acceptances are read before Storage's parts, so that an article that is
/// confirmed meanwhile is in one of them. Parts are restored in reverse order.
/// </summary>
internal static class IngestionBackup
{
    /// <summary>Name of the part with the receipts.</summary>
    public const string ReceiptsPart = "receipts";

    private const int PageSize = 500;

    public static void AddIngestionBackup(this IServiceCollection services)
    {
        services.AddBackupPart<IAcceptanceStore, Acceptance>(
            ServiceOptions.IngestionName,
            BackupPartNames.Acceptances,
            (store, cancellation) =>
                BackupPaging.ReadPagesAsync<Acceptance>(
                    last => store.ListWaitingAsync(last?.Id ?? Guid.Empty, PageSize, cancellation),
                    cancellation
                ),
            async (store, acceptance, cancellation) =>
            {
                if ((await store.FilterWaitingAsync([acceptance.Id], cancellation)).Count == 0)
                    await store.AddAsync([acceptance], cancellation);
                await store.ReplaceAsync(acceptance with { IsParked = null }, cancellation);
            }
        );
        services.AddBackupPart<IAcceptanceStore, Acceptance>(
            ServiceOptions.IngestionName,
            BackupPartNames.ParkedAcceptances,
            (_, _) => AsyncEnumerable.Empty<Acceptance>(),
            async (store, acceptance, cancellation) =>
            {
                if ((await store.FilterWaitingAsync([acceptance.Id], cancellation)).Count == 0)
                    await store.AddAsync([acceptance with { IsParked = true }], cancellation);
            }
        );
        services.AddBackupPart<IAcceptanceStore, ReceiptState>(
            ServiceOptions.IngestionName,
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
            ServiceOptions.IngestionName,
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
            ServiceOptions.IngestionName,
            "source-notes",
            (store, cancellation) => BackupPaging.ReadListAsync(() => store.ListNotesAsync(null, cancellation)),
            (store, note, cancellation) => store.AddNoteAsync(note, cancellation)
        );
    }
}
