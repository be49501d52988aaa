using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>A member's right to a tier.</summary>
/// <param name="Tier">Id of the tier.</param>
/// <param name="End">Time at which it ends; null for never.</param>
/// <param name="Origin">Its giver. Grants of different origins do not replace each other.</param>
public sealed record TierGrant(string Tier, DateTimeOffset? End, GrantOrigin Origin) : ExtensibleRecord;
