using Broadsheet.Api;

namespace Broadsheet.Admin.Access;

/// <summary>Store of keys: SQLite in one process, MongoDB for many.</summary>
internal interface IApiKeyStore
{
    /// <summary>
    /// The key with a hash. It is read for every request, so that a removed key is refused at once in all processes.
    /// </summary>
    Task<ApiKeyRecord?> FindAsync(string hash, CancellationToken cancellation);

    /// <summary>All keys, the oldest first.</summary>
    Task<IReadOnlyList<ApiKeyRecord>> ListAsync(CancellationToken cancellation);

    /// <summary>Adds the first key. Returns false if there is one, for example from another process.</summary>
    Task<bool> AddFirstAsync(ApiKeyRecord key, CancellationToken cancellation);

    Task AddAsync(ApiKeyRecord key, CancellationToken cancellation);

    /// <summary>
    /// Removes a key. Returns false if there is no such key, or if no other key may operate and <paramref
    /// name="evenTheLast"/> is false.
    /// </summary>
    Task<bool> RemoveAsync(string hash, bool evenTheLast, CancellationToken cancellation);

    /// <summary>Records when a key was last used. Does nothing if the key was removed.</summary>
    Task SetLastUsedAsync(string hash, DateTimeOffset at, CancellationToken cancellation);
}
