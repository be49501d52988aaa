using Broadsheet.Contracts;

namespace Broadsheet.Admin.Removals;

/// <summary>Tags that the CDN has yet to purge: SQLite in one process, MongoDB for many.</summary>
internal interface IPurgeStore
{
    /// <summary>Adds tags. One that waits already takes the new stamp, and the higher urgency and version.</summary>
    Task AddAsync(IReadOnlyList<PendingPurge> purges, CancellationToken cancellation);

    /// <summary>The rejected tags or the others: urgent ones first, then the oldest.</summary>
    Task<IReadOnlyList<PendingPurge>> ListAsync(bool isRejected, int limit, CancellationToken cancellation);

    /// <summary>
    /// Removes purged tags whose stamp is unchanged. The others, and rejected ones, begin to wait anew.
    /// </summary>
    Task SettleAsync(
        IReadOnlyList<PendingPurge> purges,
        bool isRejected,
        DateTimeOffset now,
        CancellationToken cancellation
    );

    Task<PurgeLease?> FindLeaseAsync(CancellationToken cancellation);

    /// <summary>Saves the lease if its revision follows the stored one.</summary>
    Task<bool> TrySaveAsync(PurgeLease lease, CancellationToken cancellation);
}
