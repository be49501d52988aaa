using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Api;

/// <summary>Asks for all mail to an address to stop.</summary>
/// <param name="Email">The e-mail address to suppress. If the site does not know it, only a hash is kept.</param>
/// <param name="Reason">The reason to record; by default <c>Blocked</c>.</param>
internal sealed record SuppressionRequest(string? Email, Suppression? Reason = null);
