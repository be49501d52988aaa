namespace Broadsheet.Admin.Access;

/// <summary>
/// Store of sessions, so that they hold in every process and after a restart: SQLite in one process, MongoDB for many.
/// </summary>
internal interface IOperatorSessionStore
{
    /// <summary>Adds a session, and removes those that have ended by <paramref name="now"/>.</summary>
    Task AddAsync(OperatorSession session, DateTimeOffset now, CancellationToken cancellation);

    Task<OperatorSession?> FindAsync(string id, CancellationToken cancellation);

    Task SetLastUsedAsync(string id, DateTimeOffset at, CancellationToken cancellation);

    Task RemoveAsync(string id, CancellationToken cancellation);

    /// <summary>Removes all sessions of a key.</summary>
    Task RemoveOfKeyAsync(string keyHash, CancellationToken cancellation);
}
