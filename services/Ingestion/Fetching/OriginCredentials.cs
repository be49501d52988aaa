using Broadsheet.Text;

namespace Broadsheet.Ingestion.Fetching;

/// <summary>
/// Credentials bound to an origin. Every request with credentials gets its header here. So no other host, port or
/// scheme ever receives them, even after a redirect.
/// </summary>
internal sealed record OriginCredentials(Uri Origin, Credentials Credentials)
{
    /// <summary>
    /// Value of the header <c>Authorization</c> for a request; null if its address has another origin.
    /// </summary>
    public string? AuthorizationFor(Uri address) =>
        WebAddress.IsSameOrigin(Origin, address) ? Credentials.Authorization() : null;
}
