namespace Broadsheet.Audience.Api;

/// <summary>The duration for which a member gets a tier.</summary>
/// <param name="End">Time at which it ends; by default never.</param>
public sealed record GrantTerms(DateTimeOffset? End = null);
