using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Api;
using Broadsheet.Contracts;

namespace Broadsheet.Admin.Access;

/// <summary>
/// Finds the key of a request, which has the header <c>Authorization: Bearer KEY</c> (RFC 6750). Asks the store each
/// time, so that a removed key loses access at once in every process.
/// </summary>
internal sealed class ApiKeyVerifier(IApiKeyStore store, AccessOptions options, TimeProvider time)
{
    private readonly string? configured = options.ApiKey is { } key ? ApiKeyRecord.ComputeHash(key) : null;
    private readonly ConcurrentDictionary<string, DateTimeOffset> used = new();

    /// <summary>Whether the settings have a key, so that none must be created.</summary>
    public bool HasConfiguredKey => configured is not null;

    /// <summary>The id of that key as a caller, or null.</summary>
    public string? ConfiguredId =>
        configured is null ? null : new ApiKeyRecord { Hash = configured, MadeAt = DateTimeOffset.UnixEpoch }.ShortId();

    /// <summary>The key in the value of an <c>Authorization</c> header, or null if it is not valid.</summary>
    public async Task<ApiKeyRecord?> FindAsync(string? authorization, CancellationToken cancellation)
    {
        const string Scheme = "Bearer ";
        return authorization?.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) == true
            ? await FindByHashAsync(ApiKeyRecord.ComputeHash(authorization[Scheme.Length..].Trim()), cancellation)
            : null;
    }

    /// <summary>The key with a hash, or null if there is none. Counts as a use of the key.</summary>
    public async Task<ApiKeyRecord?> FindByHashAsync(string hash, CancellationToken cancellation)
    {
        if (configured is not null && IsSame(hash, configured))
            return new ApiKeyRecord { Hash = configured, MadeAt = DateTimeOffset.UnixEpoch };
        if (await store.FindAsync(hash, cancellation) is not { } key)
            return null;
        used.TryAdd(hash, time.Now());
        return key;
    }

    /// <summary>Whether a hash is that of a key that opens the operators' pages.</summary>
    public async Task<bool> IsOperatorAsync(string hash, CancellationToken cancellation) =>
        await FindByHashAsync(hash, cancellation) is { } key && KeyScope.Includes(key.Scopes, KeyScope.Operate);

    /// <summary>The keys that were used since the last call, by hash, each with the time of its first use.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> DrainUsage()
    {
        var usage = new Dictionary<string, DateTimeOffset>();
        foreach (var hash in used.Keys)
            if (used.TryRemove(hash, out var at))
                usage[hash] = at;
        return usage;
    }

    private static bool IsSame(string hash, string other) =>
        CryptographicOperations.FixedTimeEquals(Encoding.ASCII.GetBytes(hash), Encoding.ASCII.GetBytes(other));
}
