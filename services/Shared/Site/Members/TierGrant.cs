using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>A member's right to a tier.</summary>
/// <param name="Tier">An id from <c>tiers</c> in the site's settings.</param>
/// <param name="End">Time at which the grant ends; absent if it never does.</param>
/// <param name="Origin">Its giver. Grants of different origins do not replace each other.</param>
public sealed record TierGrant(string Tier, DateTimeOffset? End, GrantOrigin Origin) : ExtensibleRecord;
