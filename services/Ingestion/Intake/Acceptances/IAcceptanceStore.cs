using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Stores accepted articles and their receipts: SQLite in one process, MongoDB for many.</summary>
internal interface IAcceptanceStore
{
    /// <summary>The writes of receipts, for backups.</summary>
    WriteJournal Journal { get; }

    /// <summary>Stores acceptances. When this returns, they survive the end of the process.</summary>
    Task AddAsync(IReadOnlyList<Acceptance> acceptances, CancellationToken cancellation);

    /// <summary>
    /// Unconfirmed acceptances with a higher id, in the order of their ids. <see cref="Guid.Empty"/> gives all.
    /// </summary>
    Task<IReadOnlyList<Acceptance>> ListWaitingAsync(Guid after, int limit, CancellationToken cancellation);

    /// <summary>The unconfirmed acceptances of some articles, in the order of their ids.</summary>
    Task<IReadOnlyList<Acceptance>> ListWaitingAsync(
        IReadOnlyList<string> articleIds,
        IReadOnlyList<Guid> except,
        CancellationToken cancellation
    );

    /// <summary>
    /// Unconfirmed takedowns with a higher id, in the order of their ids. Reads no other acceptances.
    /// </summary>
    Task<IReadOnlyList<Acceptance>> ListTakedownsAsync(Guid after, int limit, CancellationToken cancellation);

    /// <summary>Returns the ids that belong to unconfirmed acceptances.</summary>
    Task<IReadOnlySet<Guid>> FilterWaitingAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellation);

    /// <summary>
    /// Deletes an acceptance that Storage has not confirmed, because an operator has dropped its article.
    /// </summary>
    Task RemoveAsync(Guid id, CancellationToken cancellation);

    /// <summary>
    /// Deletes a confirmed acceptance and records Storage's answer in the receipt, unless the receipt has a newer
    /// version.
    /// </summary>
    Task RecordAsync(ArticleStored stored, CancellationToken cancellation);

    /// <summary>Records that search finds a version. The first answer for a version counts.</summary>
    Task RecordAsync(ArticleIndexed indexed, CancellationToken cancellation);

    /// <summary>Records that the pages show a version. The first answer for a version counts.</summary>
    Task RecordAsync(ArticleVisible visible, CancellationToken cancellation);

    /// <summary>The receipts of an article, or null if it was never accepted.</summary>
    Task<ReceiptState?> FindAsync(string articleId, CancellationToken cancellation);

    /// <summary>The same for several articles, in their order and in one read.</summary>
    Task<IReadOnlyList<ReceiptState?>> FindAllAsync(IReadOnlyList<string> ids, CancellationToken cancellation);

    /// <summary>
    /// Receipts with a higher id, in the order of their ids, for backups. A receipt has its own steps, even if the
    /// article is a copy of another one.
    /// </summary>
    Task<IReadOnlyList<ReceiptState>> ListReceiptsAsync(string after, int limit, CancellationToken cancellation);

    /// <summary>The existing receipts among these ids, as for backups.</summary>
    Task<IReadOnlyList<ReceiptState>> ListReceiptsAsync(IReadOnlyList<string> ids, CancellationToken cancellation);

    /// <summary>
    /// Ids of some receipts that can expire: their article was last received and stored before a time, and search and
    /// pages have its version. Reads no newer receipts and no expired ones.
    /// </summary>
    Task<IReadOnlyList<string>> ListExpiredAsync(DateTimeOffset before, int limit, CancellationToken cancellation);

    /// <summary>Cuts down those of the receipts that can still expire, see <see cref="ReceiptRetention"/>.</summary>
    Task ExpireAsync(IReadOnlyList<string> ids, DateTimeOffset before, CancellationToken cancellation);

    /// <summary>Replaces the acceptance with this id, if it still waits.</summary>
    Task ReplaceAsync(Acceptance acceptance, CancellationToken cancellation);

    /// <summary>Restores a receipt from a backup, in place of the one that the article has.</summary>
    Task RestoreReceiptAsync(ReceiptState receipt, CancellationToken cancellation);

    /// <summary>Number of an article's unconfirmed acceptances.</summary>
    Task<int> CountWaitingAsync(string articleId, CancellationToken cancellation);

    /// <summary>Number and age of all unconfirmed acceptances.</summary>
    Task<Backlog> GetBacklogAsync(CancellationToken cancellation);

    /// <summary>Whether nothing has ever been accepted.</summary>
    Task<bool> IsEmptyAsync(CancellationToken cancellation);

    /// <summary>Why the store cannot be used now; null if it can. For the readiness check.</summary>
    Task<string?> GetMissingAsync(CancellationToken cancellation);
}
