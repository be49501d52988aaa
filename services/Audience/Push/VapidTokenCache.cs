using System.Collections.Concurrent;
using Lib.Net.Http.WebPush.Authentication;

namespace Broadsheet.Audience.Push;

/// <summary>Keeps the signed token for each push service. Apple asks for at most one new token an hour.</summary>
internal sealed class VapidTokenCache(string publicKey) : IVapidTokenCache
{
    // Strangers choose the services, and there are only a few real ones.
    private const int MaxServices = 1000;

    private readonly ConcurrentDictionary<string, (string Token, DateTimeOffset Expires)> tokens = [];

    public string PublicKey => publicKey;

    public void Put(string audience, DateTimeOffset expiration, string token)
    {
        if (tokens.Count >= MaxServices)
            tokens.Clear();
        tokens[audience] = (token, expiration);
    }

    // The library dates its tokens by the system's clock.
    public string? Get(string audience) =>
        tokens.TryGetValue(audience, out var known) && known.Expires > TimeProvider.System.GetUtcNow().AddHours(1)
            ? known.Token
            : null;
}
