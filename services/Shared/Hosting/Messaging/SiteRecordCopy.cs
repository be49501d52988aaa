using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// The site records in a service's own database, so that it starts with them while Ingestion is down. Only services
/// that have a database register one.
/// </summary>
public abstract class SiteRecordCopy
{
    /// <summary>Whether the replica must also fill it with the records that are not kept in memory.</summary>
    public bool NeedsRedirects { get; init; }

    public abstract Task<SiteRecord?> FindAsync(string kind, string key, CancellationToken cancellation);

    /// <summary>Reads all records of the kinds that are kept in memory.</summary>
    public abstract Task<IReadOnlyList<SiteRecord>> LoadAsync(CancellationToken cancellation);

    /// <summary>Stores the records that are newer than the stored ones, and returns them.</summary>
    public abstract Task<IReadOnlyList<SiteRecord>> SaveAsync(
        IReadOnlyList<SiteRecord> records,
        CancellationToken cancellation
    );
}
