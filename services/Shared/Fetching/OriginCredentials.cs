using Broadsheet.Text;

namespace Broadsheet.Fetching;

/// <summary>
/// Credentials bound to an origin. Every request with credentials gets its header here. So no other host, port or
/// scheme ever receives them, even after a redirect.
/// </summary>
public sealed record OriginCredentials(Uri Origin, Credentials Credentials)
{
    /// <summary>Whether a token is sent in the header <c>x-api-key</c>, as AP wants it.</summary>
    public bool IsApiKey { get; private init; }

    public OriginCredentials AsApiKey() => this with { IsApiKey = true };

    /// <summary>The header for a request; null if its address has another origin.</summary>
    public (string Name, string Value)? HeaderFor(Uri address) =>
        !WebAddress.IsSameOrigin(Origin, address) ? null
        : IsApiKey && Credentials.Token is { Length: > 0 } key ? ("x-api-key", key)
        : ("Authorization", Credentials.Authorization());
}
