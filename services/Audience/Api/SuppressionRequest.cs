using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Api;

/// <summary>Asks for all mail to an address to stop.</summary>
/// <param name="Email">The address.</param>
/// <param name="Reason">By default <c>Blocked</c>.</param>
internal sealed record SuppressionRequest(string? Email, Suppression? Reason = null);
